# ---- Step 4: verify -------------------------------------------------------------------------------------------------

# Prints the port of the AdminServer if the process listens on it, and otherwise "-".
zkr_admin_port() {
  admin=$(zkr_setting admin.serverPort | grep . || zkr_property zookeeper.admin.serverPort)
  if [ -n "$pid" ] && zkr_has "^${admin:-8080} " "$(zkr_listening_sockets)"; then echo "${admin:-8080}"; else echo -; fi
}

# Prints "@report@SERVER@TIME@HOST@ADMIN_PORT@LOGS@" and then "ID=COPY@" for each note, as a valid name of a znode.
# LOGS is "gap", or "-" with a further "ZXID-" for each zxid that the logs have passed at the end of an epoch.
# A transaction without a copy of its own is in the next copy that was made.
zkr_report() {
  printf '@report@%s@%s@%s@%s@' "$id" "$(date +%s)" "$(uname -n | tr -c 'A-Za-z0-9.\n-' '?')" "$(zkr_admin_port)"
  zkr_notes | tr -c '\n -~' '?' | awk '
    $2 == "gap" || $2 == "cleared" { hasGap = $2 == "gap"; passed = "" }
    $2 == "passed" && !index(passed, $3 "-") { passed = passed $3 "-" }
    $2 ~ /^0x/ { name[++count] = $2; copy[count] = $0; sub(/^[^ ]* [^ ]* ?/, "", copy[count]) }
    $2 ~ /^0x/ && NF > 2 { copyOf[$2] = copy[count] }
    END {
      printf "%s@", (hasGap ? "gap" : "-" passed)
      for (i = count; i >= 1; i--) {
        if (copy[i] == "") copy[i] = (name[i] in copyOf) ? copyOf[name[i]] : later; else later = copy[i]
        sub(/@/, "~", name[i]); gsub(/[ @=,:~%\\"\047]/, "?", copy[i])
        if (!seen[name[i]]++) printf "%s=%s@", name[i], copy[i]
      }
    }' | tr / :
}

# zkr_use_as_client HOST PORT: reads and writes. The write is an ephemeral sequential znode whose name carries the
# report into the leader's log. Release 3.4 answers the read with the error -101, because it lacks that znode.
zkr_use_as_client() {
  zkr_show "As a client of $1:$2: get /zookeeper/config, create -e -s /check-NOTES"
  error=$(zkr_error_of "$1" "$2" "$(zkr_read_request; zkr_close_request)")
  case $error in 0 | -101) ;; *) echo "The read has failed. Error: ${error:-no answer}" && return 1 ;; esac
  error=$(zkr_error_of "$1" "$2" "$(zkr_create_request "/check-$report" 3; zkr_close_request)")
  case $error in
  0) echo 'Created /check-NOTES' ;;
  -102) echo 'The write has failed, because the ACL of / does not permit it. Use muster recover with a login.' && return 1 ;;
  *) echo "The write has failed. Error: ${error:-no answer}" && return 1 ;;
  esac
}

# Prints the reports of the last six hours that this leader has logged in its current epoch.
zkr_received_reports() {
  epoch=$(zkr_print "$answer" | zkr_field Zxid | sed 's/........$//')
  zkr_logs_from "${epoch}00000001" | tail -n 2 | (zkr_width=0 && zkr_read_logs 2>/dev/null) |
    sed -n "s|^$epoch......../[^U]* UTC create2* '*/check-\(@report@[^ ,]*@\).*|\1|p" |
    awk -F @ -v now="$(date +%s)" '$4 > now - 6 * 3600'
}

# zk_check [ID...]: run it on every server, and on the leader last. The leader compares its history with the notes of
# all servers, and its tree with theirs. IDs are needed only for a server that cannot reach the ensemble.
zk_check() (
  zkr_begin
  zkr_require_data
  zkr_require_ids "$@"
  zkr_describe_data
  zkr_note_gaps
  report=$(zkr_report)
  if zkr_is_leader; then zkr_verify "$@"; fi
  peers=$(zkr_ask_peers)
  target=$(zkr_print "$peers" | awk '$5 == "leader" { target = $3 " " $4 } END { print target }')
  if zkr_is_serving "$mode"; then target="$address $port"; fi
  leader=$(zkr_print "$peers" | zkr_leader_name)
  if [ -n "$target" ] && zkr_use_as_client "${target% *}" "${target#* }"; then
    echo "Not verified yet. The notes of this server were sent. Finish with zk_check on $leader."
    exit 1
  fi
  zkr_fail "The notes of this server could not be sent. Once a leader serves, run this on $leader:" \
    "zk_check $(zkr_notes | awk '$2 ~ /^0x/ && !seen[$2]++ { printf "%s ", $2 }')"
)

# The functions below print each result as "yes|no|unknown SENTENCE". A line that begins with "-" continues it.

zkr_verify() {
  # The process can count servers that its file no longer lists.
  servers=$({ zkr_print "$servers"; zkr_open_session "$address" "$port" | zkr_parse_list; } | awk 'NF && !seen[$1]++' | sort -n)
  reports=$(if [ "$(zkr_print "$servers" | grep -c .)" -gt 1 ]; then zkr_received_reports; fi; zkr_print "$report")
  findings=$(zkr_compare_with_notes "$@") || exit
  # The servers are asked last, so that the verdict is about the present.
  exec 3>&1
  findings=$(zkr_print "$findings"; zkr_compare_trees)
  zkr_print "$findings" | sed -nE 's/^(yes|no|unknown|-) //p'
  if zkr_has '^- +The copy|^- +No copy' "$findings"; then
    echo 'Keep every copy. Unless you have compared them, run zk_copy here, fetch that copy and those above, and run:'
    zkr_print "  muster recover --from LEADER_COPY$(zkr_print "$findings" | sed -n 's/^copy//p' | sort -u | tr -d '\n')"
  fi
  if zkr_has '^no ' "$findings"; then echo 'NOT VERIFIED: see the servers above.' && exit 1; fi
  # Each server has two results: that of its notes, and that of its tree or, on the leader, of the client's test.
  count=$(zkr_print "$servers" | grep -c .)
  if zkr_has '^unknown ' "$findings" || [ "$(zkr_print "$findings" | grep -c '^yes ')" -lt $((2 * (count > 1 ? count : 1))) ]; then
    echo 'UNKNOWN: the lines above name what could not be compared.' && exit 1
  fi
  if [ "$count" -le 1 ]; then
    echo 'Verified: this single server serves now, and has its last noted transaction. There is no other tree to compare.' && exit
  fi
  digests=$(zkr_print "$findings" | sed -n 's/^digest//p' | tr -d '\n')
  echo 'Verified: every server serves now, the leader has the last noted transaction of each, and their trees have the'
  if [ -n "$digests" ]; then digests="These servers have counted no digest mismatch:$digests."; fi
  echo "same number of znodes. ${digests:-No digest was available, so the values were not compared.}"
  exit
}

# shellcheck disable=SC2016 # The text is a program of awk.
zkr_compare_with_notes() {
  # Each line is "SERVER HOST LOGS ID COPY". Each report also has one line without an ID.
  noted=$(zkr_print "$reports" | tr : / | awk -F @ '{
    print $3, $5, $7
    for (i = 8; i < NF; i++) { split($i, note, "="); sub(/~/, "@", note[1]); print $3, $5, $7, note[1], note[2] }
  }'
  for wanted; do echo "$(zkr_origin "$wanted" 1 | grep . || echo 0) - - $wanted"; done)
  # shellcheck disable=SC2046 # Each ID is one word.
  zkr_search $(zkr_print "$noted" | awk '{ gsub(/gap|-/, "\n", $3); print $3 "\n" $4 }' | awk 'NF && !seen[$1]++')
  { zkr_print "$results" | sed 's/^/RESULT /'; zkr_print "$servers" | sed 's/^/LISTED /'; zkr_print "$noted"; } | zkr_awk '
    function add(server) { if (!(server in position)) { position[server] = ++total; order[total] = server } }
    # Returns a zxid that the server has passed although it exists: the leader has it, or another server went further.
    function missed(server, own, count, other) {
      for (count = split(logs[server], own, "-") - 1; count > 1; count--) {
        if (result[own[count]] == "found") return own[count]
        for (other in passed) if (epoch_of(other) == epoch_of(own[count]) && key(other) > key(own[count])) return own[count]
      }
    }
    $1 == "RESULT" { result[$3] = $2; reason[$3] = $0; sub(/^[^ ]* [^ ]* [^ ]* /, "", reason[$3]); next }
    $1 == "LISTED" { if (NF > 1) add($2); next }
    { add($1); if ($2 != "-") { host[$1] = " on " $2; logs[$1] = $3 } }
    NF > 3 { notes[$1]++ }
    NF > 3 && result[$4] != "found" && !seen[$1, result[$4], $5]++ {
      name = $4; sub(/@.*/, "", name); isMissing = result[$4] == "missing"
      text[$1] = text[$1] (isMissing ? "no" : "unknown") " Server " $1 \
        (isMissing ? ": NOT IN SERVICE. The leader lacks" : ": UNKNOWN. The leader cannot show") \
        " its transaction " name ",\n-   because " reason[$4] ".\n-   " \
        (NF > 4 ? "The copy " $5 host[$1] " has it." : "No copy of it is known. Run zk_copy on that server.") "\n"
      if (NF > 4) { folder = $5; sub(/.*\//, "", folder); text[$1] = text[$1] "copy server-" $1 "/" folder "\n" }
    }
    END {
      for (server in logs) for (i = split(logs[server], zxids, "-") - 1; i > 1; i--) passed[zxids[i]]
      for (i = 1; i <= total; i++) {
        server = order[i]
        if (server in text) printf "%s", text[server]
        else if (notes[server]) print "yes Server " server ": its last transaction is in service."
        else if (server in host) print "unknown Server " server ": UNKNOWN. Steps 1 and 2 have left no note there."
        else if (unread) print "unknown Server " server ": UNKNOWN. Its notes arrive in the log of the leader, which cannot be read to its end."
        else print "unknown Server " server ": UNKNOWN. Run zk_check there, and then here again."
        if (logs[server] == "gap") print "unknown Server " server ": UNKNOWN. Its logs had a gap or may have had one, and it was not cleared since."
        else if (missed(server) != "")
          print "unknown Server " server ": UNKNOWN. Its logs lacked the end of an epoch from " missed(server) ", and it was not cleared since."
      }
    }' -v unread="$(zkr_print "$description" | grep -c '^Unknown: .* cannot read')"
}

# zkr_digest_mismatches ID HOST PORT. From release 3.6, a server compares the digest of its tree with the leader's at
# each transaction, and counts the mismatches. "mntr" or the AdminServer gives that count.
zkr_digest_mismatches() {
  admin=$(zkr_print "$reports" | awk -F @ -v id="$1" '$3 == id { port = $6 } END { print port }')
  {
    zkr_send "$2" "$3" mntr | grep digest_mismatches_count ||
      case $admin in [0-9]*) zkr_send "$2" "$admin" 'GET /commands/monitor HTTP/1.0\r\n\r\n' ;; esac
  } | sed -n 's/.*digest_mismatches_count[^0-9]*\([0-9][0-9]*\).*/\1/p' | head -n 1
}

# Prints "ZXID COUNT".
zkr_tree_of() { zkr_srvr "$1" "$2" | awk '/^Zxid: / { zxid = $2 } /^Node count: / { print zxid, $3 }'; }

# zkr_compare_counts ID HOST PORT. A server reads its zxid and its count one after the other, so a difference counts
# only if it is seen twice.
zkr_compare_counts() {
  deadline=$(($(date +%s) + 10)) differences=0
  while [ "$(date +%s)" -le "$deadline" ]; do
    own=$(zkr_tree_of "$address" "$port") other=$(zkr_tree_of "$2" "$3")
    if [ -z "$own" ] || [ -z "$other" ]; then echo "unknown Server $1: UNKNOWN. It or the leader has stopped answering." && return; fi
    if [ "${own% *}" != "${other% *}" ]; then sleep 0.05 && continue; fi
    if [ "$own" = "$other" ]; then echo "yes Server $1: it serves, with the leader's Node count of ${own#* } at zxid ${own% *}." && return; fi
    if [ $((differences += 1)) -ge 2 ]; then
      echo "no Server $1: ITS TREE DIFFERS. At zxid ${own% *}, its Node count is ${other#* }, and the leader's is ${own#* }." && return
    fi
  done
  echo "unknown Server $1: UNKNOWN. It serves, but was never seen at the leader's zxid, because clients write too fast or it lags."
}

# Tests the leader as a client, and asks each other server now. The output of the test goes to descriptor 3.
zkr_compare_trees() {
  result='yes The leader accepts a read and a write.'
  zkr_use_as_client "$address" "$port" >&3 || result='unknown The leader has not accepted both a read and a write.'
  zkr_ask_peers | while read -r peer _ host peer_port peer_mode; do
    if [ "$peer_mode" = 'no answer' ]; then
      echo "unknown Server $peer: UNKNOWN. It does not answer. If it is down, begin again at step 1. If it has another port, set PEERS."
      continue
    elif ! zkr_is_serving "$peer_mode"; then
      echo "no Server $peer: NOT SERVING. It answers at $host:$peer_port, but is in no quorum." && continue
    fi
    # The session that identifies the server is a transaction, at which it compares the digests.
    earlier=$(zkr_digest_mismatches "$peer" "$host" "$peer_port" </dev/null)
    if ! zkr_identify "$peer" "$host" "$peer_port" </dev/null; then
      echo "unknown Server $peer: UNKNOWN. $(zkr_unidentified "$peer" "$host" "$peer_port")" && continue
    fi
    zkr_compare_counts "$peer" "$host" "$peer_port" </dev/null
    later=$(zkr_digest_mismatches "$peer" "$host" "$peer_port" </dev/null)
    if [ -z "$earlier" ] || [ -z "$later" ]; then continue; fi
    if [ "$later" = "$earlier" ]; then echo "digest $peer"; else echo "no Server $peer: ITS TREE DIFFERS. Its digest is not the leader's."; fi
  done
  if [ "$(zkr_srvr "$address" "$port" | zkr_mode_of_answer)" != "$mode" ]; then
    echo 'unknown This server is no longer the leader. Repeat step 4.'
  fi
  echo "$result"
}
