# ---- Reading the data files -----------------------------------------------------------------------------------------

# zkr_awk PROGRAM [OPTION...]: runs awk with the functions for zxids and times.
# shellcheck disable=SC2016 # The text is a program of awk.
zkr_awk() {
  program=$1
  shift
  awk "$@" '
    # Zxids are compared as padded text, because awk would round them.
    function key(zxid) { sub(/^0x/, "", zxid); sub(/[^0-9a-f].*/, "", zxid); return sprintf("%17s", zxid) }
    function epoch_of(zxid) { return substr(key(zxid), 1, 9) }
    function counter(zxid, digits, value, i) {
      digits = substr(key(zxid), 10)
      for (i = 1; i <= 8; i++) value = 16 * value + index("123456789abcdef", substr(digits, i, 1))
      return value
    }
    # Whether at most "skipped" transactions can lie between the two. Each epoch counts from 1.
    function follows(zxid, earlier, skipped) {
      return counter(zxid) <= (epoch_of(zxid) == epoch_of(earlier) ? counter(earlier) : 0) + 1 + skipped
    }
    # Converts the time of a record, such as "1/4/27, 2:34:31 PM", to seconds since 1970.
    function seconds(text, part, month, year, days) {
      sub(/^[^ ]* (CRC ERROR - )?/, "", text); sub(/ UTC.*/, "", text); split(text, part, /[^0-9]+/)
      month = (part[1] + 9) % 12; year = 2000 + part[3] % 100 - (part[1] < 3)
      days = 365 * year + int(year / 4) + int((153 * month + 2) / 5) + part[2] - 719484
      return days * 86400 + (part[4] % 12 + (text ~ /PM/ ? 12 : 0)) * 3600 + part[5] * 60 + part[6]
    }
  '"$program"
}

# Prints "ZXID FILE" for each snapshot, the oldest first. snapshot.0 is the empty tree. Like ZooKeeper, it passes over
# an uncompressed snapshot that does not end with "/".
zkr_snapshots() {
  for file in "$data"/version-2/snapshot.[1-9a-f]*; do
    name=${file##*/snapshot.}
    [ -s "$file" ] || continue
    if [ "$name" != "${name%.*}" ] || tail -c 1 "$file" | LC_ALL=C grep -q /; then printf '%18s %s\n' "0x${name%.*}" "$file"; fi
  done | LC_ALL=C sort
}

# Prints "ZXID FILE" for each log that the running server has open, but that was deleted.
zkr_deleted_logs() {
  if [ -z "$pid" ] || ! zkr_has_proc; then return; fi
  find "/proc/$pid/fd" -lname '*/version-2/log.* (deleted)' 2>/dev/null | while read -r file; do
    name=$(readlink "$file")
    name=${name##*/log.}
    printf '%18s %s\n' "0x${name% *}" "$file"
  done
}

zkr_has_header() { [ "$(head -c 16 "$1" | wc -c)" -eq 16 ]; }

# Prints "FIRST_ZXID FILE" for each log from the one that would contain the given zxid, the oldest first.
# shellcheck disable=SC2016 # The text is a program of awk.
zkr_logs_from() {
  {
    for file in "$logs"/version-2/log.*; do
      case ${file##*/log.} in *[!0-9a-f]*) ;; *) printf '%18s %s\n' "0x${file##*/log.}" "$file" ;; esac
    done
    zkr_deleted_logs
  } | LC_ALL=C sort | while read -r first file; do
    if [ ! -r "$file" ] || zkr_has_header "$file"; then zkr_print "$first $file"; fi
  done | zkr_awk 'key($1) <= key(from) { count = 0 } { lines[++count] = $0 }
    END { for (i = 1; i <= count; i++) print lines[i] }' -v from="$1"
}

zkr_has_data() { [ -n "$(zkr_snapshots)$(zkr_logs_from 0x0)" ]; }

# zkr_run_tool CLASS FILE: prints the transactions of a log. If the tool fails, "UNREADABLE REASON" or "NO_TOOL" follows.
#
# The tool prints values unescaped, so a value can imitate any line. It therefore runs in a random time zone, which
# marks its own lines, and its count of the transactions must confirm them. The times are converted back to UTC.
#
# No record is larger than its file. With that limit, the result does not depend on the jute.maxbuffer of the server.
# shellcheck disable=SC2016 # The text is a program of awk.
zkr_run_tool() {
  random=$(($(od -An -N 2 -tu2 /dev/urandom))) size=$(($(wc -c 2>/dev/null <"$2") + 0))
  hours=$((random % 18)) minutes=$((random / 18 % 59 + 1))
  zone=$(printf 'GMT+%02d:%02d' "$hours" "$minutes")
  {
    java -XX:TieredStopAtLevel=1 -Duser.language=en -Duser.country=US "-Duser.timezone=$zone" \
      "-Djute.maxbuffer=$((size < 1 << 30 ? size : 1 << 30))" -Dzookeeper.jute.maxbuffer.extrasize=1024 \
      -cp "$jars" "org.apache.zookeeper.server.$1" "$2" </dev/null 2>&1
    printf '\n%s\n' $?
  } | tr -c '\n -~' '?' | zkr_awk '
    function utc(time, days, year, month, hour) {
      days = int(time / 86400) + 719483; year = int((4 * days + 3) / 1461); days -= 365 * year + int(year / 4)
      month = int((5 * days + 2) / 153); hour = int(time % 86400 / 3600)
      return sprintf("%d/%d/%02d, %d:%02d:%02d %s UTC", (month + 2) % 12 + 1, days - int((153 * month + 2) / 5) + 1, \
        (year + (month > 9 ? 1 : 0)) % 100, (hour + 11) % 12 + 1, int(time % 3600 / 60), time % 60, (hour < 12 ? "AM" : "PM"))
    }
    { status = $0; at = index($0, " " zone " session 0x") }
    at && at < 50 {
      split(substr($0, at, 120), field, " "); reason = ""
      # The tool prints a corrupt record twice, first with "CRC ERROR".
      if (isRepeated) { isRepeated = 0; next }
      isRepeated = $1 == "CRC"; count++
      if (substr($0, 1, at) != zoned) { zoned = substr($0, 1, at); time = utc(seconds("- " zoned) - offset) }
      rest = substr($0, index($0, " zxid 0x") + length(field[7]) + 6)
      if (width && length(rest) > width) rest = substr(rest, 1, width) "..."
      print field[7] "/" field[3] "/" field[5], (isRepeated ? "CRC ERROR - " : "") time rest
      next
    }
    /^EOF reached after [0-9]+ txns/ { counted = $4 }
    /^(Exception in thread|Error|Last transaction was partial|Invalid magic)/ { reason = substr($0, 1, 160) }
    END {
      if (status == 0 && counted != "" && counted == count + 0) exit
      if (!count && (status == 126 || status == 127 || reason ~ /main class|NoClassDefFound|Linkage/)) print "NO_TOOL"
      else if (status != 0) print "UNREADABLE", (reason != "" ? reason : "exit code " status)
      exit 1
    }' -v zone="$zone" -v offset=$((hours * 3600 + minutes * 60)) -v width="${zkr_width:-4000}"
}

# Reads lines of zkr_logs_from, and prints each transaction as "ZXID/SESSION/CXID TIME OPERATION".
zkr_read_logs() {
  while read -r _ file; do
    zkr_show "zkTxnLogToolkit.sh $file"
    records=$(zkr_run_tool persistence.TxnLogToolkit "$file") || case $(zkr_print "$records" | tail -n 1) in
    # The toolkit of release 3.5 fails at a znode without a value. The older tool of that release does not.
    UNREADABLE*NullPointerException*) older=$(zkr_run_tool LogFormatter "$file") && records=$older ;;
    UNREADABLE* | NO_TOOL) ;;
    *) records='UNREADABLE its output does not confirm the number of transactions' ;;
    esac
    [ -z "$records" ] || zkr_print "$records" |
      sed "\$s,^UNREADABLE,Unknown: ZooKeeper's tool cannot read ${file##*/} to its end:,"
  done
}

zkr_fail_without_tool() {
  if zkr_has '^NO_TOOL' "$1"; then zkr_fail "Java cannot run ZooKeeper's tools from $jars. Put java on the PATH, and set JARS."; fi
}

zkr_current_epoch() { tr -cd 0-9 2>/dev/null <"$data/version-2/currentEpoch" | grep . || echo 0; }

# Prints the zxid that the server has reported, unless that is only the start of an epoch.
zkr_served_zxid() { zkr_print "$answer" | zkr_field Zxid | grep -vE '^0x0$|00000000$'; }

# Sets description to the lines "Last:", "New epoch:", "Damaged:" and "Unknown:", and the number of transactions. A start
# loads the newest snapshot and the logs after it, so only those count.
# shellcheck disable=SC2016 # The text is a program of awk.
zkr_describe_data() {
  snapshot=$(zkr_snapshots | sed -n '$s/^ *//p')
  file=${snapshot#* } snapshot=${snapshot%% *}
  description=$(zkr_logs_from "${snapshot:-0x0}" | zkr_read_logs | zkr_awk '
    BEGIN { reached = snapshot }
    /^NO_TOOL/ { print; next }
    /^Unknown/ { unread = unread $0 "\n"; next }
    # The zxid of a corrupt record can be wrong, so that record counts as the last only if no intact one follows it.
    $2 == "CRC" { skipped++; corruptLast = $0; next }
    {
      count++; zxid = $1; sub(/\/.*/, "", zxid)
      if (key(zxid) > key(reached)) {
        if (!follows(zxid, reached, skipped))
          findings = findings (unread == "" ? "Damaged: the logs have" : "Unknown: the logs may have") \
            " a gap between " reached " and " zxid "\n"
        else if (epoch_of(zxid) != epoch_of(reached) && !skipped && unread == "" && (reached != "0x0" || zxid != "0x100000001"))
          findings = findings "New epoch: " zxid " follows " reached "\n"
        reached = zxid
      }
      if (key(zxid) >= key(last)) last = $0
      findings = findings unread; corrupt += skipped; unread = corruptLast = ""; skipped = 0
    }
    END {
      # A serving server may be in the middle of a record that follows the zxid which it has reported.
      if (served != "" && key(reached) >= key(served)) { unread = corruptLast = ""; skipped = 0 }
      partial = unread != "" && served == "" ? "/partial" : ""
      if (corruptLast != "" && served == "") last = corruptLast
      if (last != "") {
        split(last, word, " "); text = substr(last, length(word[1]) + 2); match(text, / UTC [^ ]*( -[0-9]+)?/)
        printf "Last: %s%s/%.0f%s\n      %s\n", word[1], origin, seconds(last), partial, substr(text, 1, RSTART + RLENGTH - 1)
      }
      if (key(served) > key(reached)) print "Last: " served origin "/" now " (in its memory)"
      else if (key(snapshot) > key(last) && snapshot != "0x0") print "Last: " snapshot origin "/" written partial " (a snapshot)"
      else if (last == "") print "Last: 0x0" origin "/0" partial (partial == "" ? " (no data)" : "")
      printf "%s%s", findings, unread
      if (corrupt + skipped) print "Damaged: a log has records with a wrong checksum"
      print count + corrupt + skipped " transactions, " corrupt + skipped " corrupt"
    }' -v snapshot="${snapshot:-0x0}" -v written="$(date -r "$file" +%s 2>/dev/null)" -v now="$(date +%s)" \
    -v origin="@${id:-0}/$(zkr_current_epoch)" -v served="$(zkr_served_zxid)")
  zkr_fail_without_tool "$description"
  zkr_has '^[0-9]+ transactions, ' "$description" || zkr_fail 'awk has failed, so the logs were not read.'
}

zkr_has_gap() { zkr_has '^(Damaged|Unknown): the logs (may )?have a gap' "$description"; }

# A log with the end of an epoch can be missing without a gap in the zxids. This prints the zxids with which such a log
# could begin: the next one in that epoch, and the first of up to ten epochs that the logs pass over.
zkr_passed_zxids() {
  zkr_print "$description" | grep '^New epoch: ' | while read -r _ _ later _ earlier; do
    printf '0x%x\n' $((earlier + 1))
    for step in 1 2 3 4 5 6 7 8 9 10; do
      if [ $(((earlier >> 32) + step)) -lt $((later >> 32)) ]; then printf '0x%x00000001\n' $(((earlier >> 32) + step)); fi
    done
  done
}

zkr_last_ids() { zkr_print "$description" | awk '$1 == "Last:" { print $2 }'; }

# Sets results to one line "RESULT ID REASON" for each ID, where RESULT is found, missing or unknown. A transaction is
# missing only if the logs have another in its place, pass it without a gap, or end before it.
#
# A server keeps its logs when a leader replaces its tree with a snapshot. A logged transaction therefore counts only
# if each later snapshot is the server's own: the logs contain its zxid, or the server is the leader of its epoch.
# shellcheck disable=SC2016 # The text is a program of awk.
zkr_search() {
  oldest=$(zkr_print "$@" | zkr_awk '/^0x/ && !/^0x0@/ && (!n++ || key($1) < key(oldest)) { oldest = $1 } END { print oldest }')
  results=$({
    zkr_snapshots | awk '{ print "SNAPSHOT", $1 }'
    if [ -n "$oldest" ]; then zkr_logs_from "$oldest" | zkr_read_logs; fi
  } | zkr_awk '
    BEGIN {
      total = split(ids, id, " "); epochs[sprintf("%9x", epoch)]; newest = key(served)
      for (i = 1; i <= total; i++) { name[i] = id[i]; sub(/@.*/, "", name[i]); zxid[i] = key(name[i]) }
    }
    /^NO_TOOL/ { print; next }
    /^Unknown/ || $2 == "CRC" { isUnread = isInterrupted = 1; next }
    $1 == "SNAPSHOT" {
      snapshots[key($2)]
      if (mode != "leader" || epoch_of($2) != sprintf("%9x", epoch)) received[key($2)] = $2
      if (key($2) > newest) newest = key($2)
      next
    }
    {
      current = key($1); delete received[current]; epochs[epoch_of($1)]
      if (current > newest) newest = current
      if (!count++) isFromStart = current ~ /^ *(10000000)?1$/
      for (i = 1; i <= total; i++) {
        if (current <= zxid[i]) before[i] = $0
        if (current == zxid[i]) { if (index($1 "/", name[i] "/") == 1) logged[i]; else other[i] = $1 }
        if (current > zxid[i] && previous < zxid[i] && !isInterrupted && (count > 1 ? counter($1) == 1 : isFromStart)) passed[i]
      }
      previous = current; isInterrupted = 0
    }
    END {
      for (i = 1; i <= total; i++) {
        later = ""
        for (snapshot in received) if (snapshot "" > zxid[i]) later = received[snapshot]
        isFound = i in logged; isLate = 0; isStart = counter(name[i]) == 0
        # Without a session, only the time tells two histories apart.
        if (name[i] !~ /\//) {
          split(id[i], part, "/")
          if (zxid[i] in snapshots || (isStart && epoch_of(name[i]) in epochs && (i in before || isFromStart))) isFound = 1
          isLate = isFound && i in before && part[3] > 0 && seconds(before[i]) > part[3] + 2
        }
        result = "unknown"
        if (name[i] == "0x0") { result = "found"; reason = "that server has no data" }
        else if (later != "") reason = "the snapshot " later " is not in the logs of this server, and hides its history"
        else if (isLate) reason = "this server has logged that zxid later than the other one had it"
        else if (isFound) { result = "found"; reason = "it is in the history of this server" }
        else if (i in other) { result = "missing"; reason = "this log has another transaction with that zxid, " other[i] }
        else if (!isStart && (i in passed || (newest < zxid[i] && !isInterrupted))) {
          result = "missing"; reason = "it is not among the " count + 0 " transactions from that point of the logs"
        }
        else if (isUnread) reason = "a log of this server cannot be read completely"
        else reason = "the logs of this server do not cover that point"
        if (result == "found" && id[i] ~ /partial$/) {
          result = "unknown"; reason = "the log of that server cannot be read to its end, and may hold more"
        }
        print result, id[i], reason
      }
    }' -v ids="$*" -v mode="$mode" -v epoch="$(zkr_current_epoch)" -v served="$(zkr_served_zxid)")
  zkr_fail_without_tool "$results"
  [ "$(zkr_print "$results" | grep -cE '^(found|missing|unknown) ')" -eq $# ] || zkr_fail 'awk has failed, so nothing was compared.'
}

zkr_require_ids() {
  for wanted; do
    printf '%s\n' "$wanted" | grep -qxE '0x[0-9a-f]+(/0x[0-9a-f]+/0x[0-9a-f]+)?(@[0-9]+/[0-9]+/[0-9]+(/partial)?)?' ||
      zkr_fail "\"$wanted\" is not an ID. Give the whole word that zk_last prints after \"Last:\"."
  done
}

# Prints the field SERVER (1), EPOCH (2) or TIME (3) of an ID.
zkr_origin() { echo "$1" | sed -n 's/.*@//p' | cut -d / -f "$2"; }
