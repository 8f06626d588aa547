# ---- Step 3: repair -------------------------------------------------------------------------------------------------

# zk_find ID...: says whether this server has the last transactions of others. It answers only on the leader, or,
# if no server is serving, on a server that could become the leader.
zk_find() (
  zkr_begin
  zkr_require_data
  zkr_require_ids "$@"
  [ $# -gt 0 ] || [ "$voters" -le 1 ] || zkr_fail 'Give the IDs that zk_last has printed on the other servers.'
  if ! zkr_is_leader; then
    peers=$(zkr_ask_peers)
    if zkr_is_serving "$mode" || zkr_has ' (leader|follower)$' "$peers"; then
      zkr_fail "This server is not the leader. Run the command on $(zkr_print "$peers" | zkr_leader_name)."
    fi
  fi
  for wanted; do
    case $wanted in *@"$id"/*) ;; *@*) continue ;; esac
    # A leader can have the same myid as a misconfigured server, so its notes decide.
    if zkr_notes | grep -qF " ${wanted%@*}@" || { ! zkr_is_leader && [ "${wanted%@*}" != "$wanted" ]; }; then
      zkr_fail "$wanted is the ID of this server, which cannot confirm it. Give only the IDs of other servers."
    fi
  done
  zkr_search "$@"
  zkr_print "$results" | sed -nE 's/^([a-z]+ [^ ]+) (.*)/\1 (\2)/; s/^found/Found:/p; s/^missing/Not found:/p; s/^unknown/Unknown:/p'
  if zkr_has '^missing' "$results"; then zkr_answer no 'this server lacks a transaction'; fi
  zkr_describe_data
  if ! zkr_is_leader; then
    zkr_compare_as_first "$@"
  elif zkr_has_gap; then
    zkr_answer unknown 'the logs of the leader have a gap, so it may lack earlier transactions'
  fi
  if zkr_has '^unknown' "$results"; then zkr_answer unknown 'the logs cannot show whether this server has them'; fi
  zkr_answer yes 'this server has these transactions'
)

# Without a leader, the answer is yes only if this server's logs are readable, and every other voter was compared.
zkr_compare_as_first() {
  if zkr_print "$description" | grep '^Damaged'; then zkr_answer no 'this server cannot load its own logs'; fi
  if zkr_print "$description" | grep '^Unknown'; then zkr_answer unknown 'the logs of this server cannot be read'; fi
  for wanted; do
    # An election compares the epoch before the zxid.
    if [ "$(zkr_origin "$wanted" 2)" -gt "$(zkr_current_epoch)" ] 2>/dev/null; then
      echo "Clear server $(zkr_origin "$wanted" 1): its currentEpoch is higher than that of this server."
    fi
  done | sort -u
  confirmed='' absent=''
  for peer in $(zkr_voters_in "$servers"); do
    own=$(zkr_print "$results" | grep "^[a-z]* [^ ]*@$peer/")
    if [ "$peer" = "$id" ]; then
      if zkr_has_data; then confirmed="$confirmed $peer"; fi
    elif [ -z "$own" ]; then
      absent="$absent $peer"
    elif ! zkr_has '^(unknown|found 0x0@)' "$own"; then
      confirmed="$confirmed $peer"
    fi
  done
  if [ -z "$absent" ] && ! zkr_has '^unknown' "$results"; then return; fi
  [ -z "$absent" ] || echo "Unknown: no ID was given for these voters:$absent"
  if [ "$(echo "$confirmed" | wc -w)" -ge "$majority" ]; then
    echo "A majority has data, and this server has all of it. These are the voters$confirmed."
  fi
  zkr_answer unknown 'a voter that was not compared may have later transactions'
}

# zk_since ID: shows whether this server is serving, and has run since before that transaction. Such a server was
# neither emptied nor restored after it.
zk_since() (
  zkr_begin
  [ $# -eq 1 ] || zkr_fail 'Give one ID of the failed server.'
  zkr_require_ids "$1"
  case $1 in */*/*@*) ;; *) echo 'This ID is not from a log, so the time of its transaction is unknown.' && exit 1 ;; esac
  case $mode in leader | follower) ;; *) echo 'This server is not a serving voter.' && exit 1 ;; esac
  zkr_show "ps -o etime= -p $pid"
  started=$(zkr_start_time)
  [ -n "$started" ] || zkr_fail 'ps does not show when this server started.'
  lead=$(($(zkr_origin "$1" 3) - started))
  if [ "$lead" -le 1 ]; then echo 'This server started after that transaction.' && exit 1; fi
  echo "This server has kept running. It started $lead s before that transaction."
)

# Moves the database aside. The folder version-2 stays, because it can be a link or a mount point, and has an owner.
zk_clear() (
  zkr_begin
  zkr_require_data
  zkr_require_stopped
  if zkr_has_data; then
    copies=$(cd "$copies" 2>/dev/null && pwd -P)
    copy=$(zkr_current_copy) || zkr_fail 'Nothing was moved, because no complete copy has the present files. Run zk_copy first.'
    zkr_note_copy
    echo "The copy $copy has these files."
  fi
  moved=0 suffix=$(date +%s)
  for folder in "$data" "$logs"; do
    set -- "$folder"/version-2/*
    [ -e "$1" ] || continue
    zkr_show "mv $folder/version-2/* $folder/old-$suffix/"
    { mkdir -p "$folder/old-$suffix" && mv -f "$@" "$folder/old-$suffix/"; } || zkr_fail "The files in $folder could not be moved."
    moved=$((moved + $#))
  done
  zkr_note cleared
  echo "Moved $moved files"
)

# Moves out each log without a header. It holds no transaction, and keeps some releases from starting.
zk_trim() (
  zkr_begin
  zkr_require_data
  zkr_require_stopped
  moved=0
  for file in "$logs"/version-2/log.*; do
    if [ ! -r "$file" ] || zkr_has_header "$file"; then continue; fi
    zkr_run mv -f "$file" "$logs/" || zkr_fail "$file could not be moved."
    moved=$((moved + 1))
  done
  echo "Moved $moved logs"
)

# zk_writes EPOCH: lists the writes of one epoch, which is a zxid without its 0x and its last eight digits.
zk_writes() (
  zkr_begin
  zkr_require_data
  zkr_has '^[0-9a-f]{1,8}$' "$1" || zkr_fail 'Give an epoch: a zxid without its 0x and its last eight digits.'
  zkr_width=0
  # A single server has the epoch 0, which its zxids omit.
  if [ "$1" = 0 ]; then zxids='0x[^/]{1,8}'; else zxids="0x$1.{8}"; fi
  records=$(zkr_logs_from "$(printf '0x%x' $((0x$1 << 32 | 1)))" | zkr_read_logs | grep -E "^($zxids/|[A-Z])")
  [ -n "$records" ] || zkr_fail "The logs have no transaction of the epoch $1."
  zkr_print "$records" | zkr_list_records '^[^U]* UTC (createSession|closeSession|error|create2? .?/(check-@|zk-stop,))' &&
    echo "$(zkr_print "$records" | grep -c .) transactions read"
)
