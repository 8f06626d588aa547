# ---- Step 1: examine ------------------------------------------------------------------------------------------------

zk_ask() (
  zkr_begin
  if [ -n "$pid" ]; then zkr_run ps -o pid,lstart -p "$pid"; else echo 'No process'; fi
  zkr_show "printf srvr | nc $address $port"
  zkr_print "$answer" | grep -E '^(Zxid|Mode|Node)|serving' || echo 'No Mode'
  zkr_missing_volumes | sed 's/^/Not mounted: /'
  if zkr_is_serving "$mode"; then zkr_answer yes 'This server is serving.'; fi
  [ -z "$has_no_socket" ] ||
    zkr_answer unknown 'Its process has no client port that answers. It may still be starting. If you know the port, set PORT.'
  zkr_answer no 'This server has failed.'
)

# The installation comes before the package's folder, which an unused package also has.
zkr_is_function zk_text || zk_text() {
  for file in "${conf%/*/*}"/logs/zookeeper*.log "${conf%/*/*}"/logs/zookeeper*.out /var/log/zookeeper/zookeeper.log; do
    case $file in *-gc.log) continue ;; esac
    if [ -s "$file" ]; then zkr_run cat "$file"; return; fi
  done
  if command -v journalctl >/dev/null; then zkr_run journalctl -q -o cat -n 20000 -u zookeeper; fi
}

# Prints each kind of warning once, the newest first.
zk_log() (
  zkr_begin
  zk_text | tr -d '\000-\010\013-\037' | awk '
    /INFO|WARN|ERROR/ { isLog = 1 }
    /WARN|ERROR|Refusing|TOOK|^[a-z].*(Exception|Error)/ {
      kind = $0; gsub(/.*\] - |[0-9][0-9a-f]+/, "", kind); newest[kind] = NR; text[kind] = $0
    }
    END {
      for (kind in newest) { print newest[kind] ":" text[kind] | "sort -n | tail -n 20"; count++ }
      close("sort -n | tail -n 20")
      if (!isLog && !count) exit 1
      print count + 0 " kinds of messages"
    }' && exit
  echo 'No log was found. The other steps do not need it. If there is one, define: zk_text() { cat FILE; }'
  if [ -f /etc/zookeeper/conf/environment ]; then
    echo "Debian's package writes a log only after you add /usr/share/java/slf4j-log4j12.jar and"
    echo '/usr/share/java/log4j-1.2.jar to CLASSPATH in /etc/zookeeper/conf/environment, and restart it.'
  fi
  exit 1
)

zk_conf() (
  zkr_begin
  zkr_require_data
  if [ -f "$data/myid" ]; then zkr_run grep -H . "$data/myid"; fi
  zkr_run grep -H '^[[:space:]]*server\.[0-9]' "$list"
  if [ "$voters" -eq 0 ]; then
    echo 'Voters: none are listed, so this is a single server'
  else
    echo "Voters: $(zkr_voters_in "$servers") (a majority is $majority)"
  fi
  zkr_run df -Pk "$data" "$logs" | awk '!seen[$0]++'
)

zk_last() (
  zkr_begin
  zkr_require_data
  grep -sH . "$data"/version-2/*Epoch
  zkr_describe_data
  zkr_print "$description"
  for file in "$logs"/version-2/log.*; do
    if [ -r "$file" ] && [ "$mode" = stopped ] && ! zkr_has_header "$file"; then zkr_print "Empty: $file has no header"; fi
  done
  zkr_deleted_logs | awk '{ print "Deleted: the open log that begins at " $1 }'
  zkr_note_description
  if zkr_has '^Damaged' "$description"; then zkr_answer no 'its logs have a gap or a corrupt record'; fi
  if zkr_has '^Unknown' "$description"; then zkr_answer unknown 'a log may be damaged, or only the tool may have failed'; fi
  zkr_answer yes 'its logs can be read without a gap'
)

# Prints every snapshot and every transaction.
zk_txns() (
  zkr_begin >&2
  zkr_require_data
  zkr_snapshots | awk '{ print $1, "snapshot" }'
  zkr_logs_from 0x0 | zkr_read_logs | zkr_list_records ''
)

# zkr_list_records PATTERN: reads the lines of zkr_read_logs, and prints the transactions that do not match.
zkr_list_records() {
  awk -v omitted="$1" '/^NO_TOOL/ { status = 2; exit } /^Unknown/ { status = 1 } omitted == "" || $0 !~ omitted; END { exit status }'
  status=$?
  [ "$status" -le 1 ] || zkr_fail_without_tool NO_TOOL
  return "$status"
}
