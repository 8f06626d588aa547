# ---- Stopping and starting ------------------------------------------------------------------------------------------

zkr_uses_systemd() { command -v systemctl >/dev/null && { [ -d /run/systemd/system ] || [ ! -x /etc/init.d/zookeeper ]; }; }

# Prints the unit or the init script of the service "zookeeper".
zkr_service_text() {
  unit=$(if zkr_uses_systemd; then systemctl cat zookeeper 2>/dev/null; fi)
  case $unit in '' | */etc/init.d/zookeeper*) cat /etc/init.d/zookeeper 2>/dev/null ;; *) zkr_print "$unit" ;; esac
}

# Succeeds if the start command names the installation of conf. Only Debian's package is started without a visible one.
zkr_is_started_with_configuration() {
  home=$(zkr_usual_home)
  if [ -z "$START" ] && zkr_uses_systemd && zkr_has '^(disabled|masked)' "$(systemctl is-enabled zookeeper 2>/dev/null)"; then
    return 1
  fi
  case ${START:-$(zkr_service_text)} in *"$home"*) return 0 ;; '') [ "$home" = /etc/zookeeper ] ;; *) return 1 ;; esac
}

# Passes "start" or "stop" to the service manager.
zkr_service() {
  if [ "$(zkr_usual_home)" != /etc/zookeeper ] && zkr_has /etc/zookeeper/conf/environment "$(zkr_service_text)"; then
    zkr_fail "The service zookeeper belongs to Debian's package, and not to $conf. Set START and STOP."
  elif zkr_uses_systemd; then
    # systemd refuses to start a unit that has reached its start limit.
    if [ "$1" = start ]; then zkr_run systemctl reset-failed zookeeper; fi
    zkr_run systemctl "$1" zookeeper
  elif [ -x /etc/init.d/zookeeper ]; then
    zkr_run /etc/init.d/zookeeper "$1"
  else
    zkr_fail 'No service manager was found. Set START and STOP to the commands for this server.'
  fi
}

# zkr_run_command COMMAND start|stop. The command may use CONF, also if that was found and not set.
zkr_run_command() {
  if [ -z "$1" ]; then zkr_service "$2"; return; fi
  zkr_show "$1"
  (CONF=${CONF:-$conf} && eval "$1")
}

# Succeeds if STOP only stops a systemd service that has no stop command of its own, and no other server.
zkr_stops_only_own_unit() {
  unit=$(zkr_print "${STOP:-systemctl stop zookeeper}" | sed -nE 's/^(sudo )?systemctl stop ([A-Za-z0-9@_-]+)(\.service)?$/\2/p')
  [ -n "$unit" ] && zkr_uses_systemd && text=$(systemctl cat "$unit.service" 2>/dev/null) || return 1
  ! zkr_has '^[[:space:]]*ExecStop' "$text" && zkr_print "$others" | while read -r process _; do
    [ -r "/proc/$process/cgroup" ] && ! grep -qF "/$unit.service" "/proc/$process/cgroup" || exit 1
  done
}

# Waits until the process with the given id has ended. Succeeds if no new one has appeared by then.
zkr_wait_for_exit() {
  deadline=$(($(date +%s) + 60))
  while [ -n "$1" ] && zkr_exists "$1"; do
    [ "$(date +%s)" -lt "$deadline" ] ||
      zkr_fail "Process $1 is still running. Check STOP. If the process hangs, end it with: kill -9 $1"
    sleep 0.3
  done
  ! zkr_is_running
}

# Ends only the process of this server. Fails if a supervisor starts it again within five seconds.
zkr_signal_process() {
  echo 'Other servers run on this host. STOP could end them too, so it is not used.'
  [ -z "$pid" ] || zkr_run kill "$pid"
  zkr_wait_for_exit "$pid" || return 1
  deadline=$(($(date +%s) + 5))
  while [ "$(date +%s)" -lt "$deadline" ]; do
    sleep 0.2
    if zkr_is_running; then return 1; fi
  done
}

# zkr_stop_process [--force]. The exit code of a stop script proves nothing: Kafka's fails if no server runs, does not
# wait for one that does, and ends every ZooKeeper on the host.
zkr_stop_process() {
  if [ -z "$OWN_STOP" ] && [ -n "$others" ] && ! zkr_stops_only_own_unit; then
    if zkr_signal_process; then echo 'Stopped.' && return; fi
    [ "$1" = --force ] || zkr_fail 'A supervisor keeps starting this server. Set OWN_STOP to a command that stops only' \
      'this one, and repeat this command. To run STOP although it may end the others, add --force.'
  fi
  zkr_run_command "${OWN_STOP:-$STOP}" stop
  # A supervisor can have started one more process before it has got the command.
  zkr_wait_for_exit "$pid" || zkr_wait_for_exit "$pid" || zkr_fail 'The server was started again. Correct STOP.'
  echo 'Stopped.'
}

# zk_hold [--force]: keeps the service manager from starting a server that has exited. It never stops one that answers.
zk_hold() (
  zkr_begin
  # A server that keeps restarting has a process for a few seconds at a time.
  for _ in 1 2 3 4 5; do
    if [ "$mode" != 'no answer' ]; then break; fi
    sleep 1
    earlier=$pid
    zkr_read_mode
    if [ "$mode" = 'no answer' ] && [ "$pid" != "$earlier" ]; then mode='stopped'; fi
  done
  if [ "$mode" != stopped ]; then echo 'This server keeps running. Nothing was changed.'; exit; fi
  zkr_stop_process "$1"
)

zkr_refuse_stop() {
  zkr_fail "Nothing was stopped. $*" 'Check that this is the right shell. To stop the service on purpose, run: zk_stop --force'
}

# zkr_wait_for_turn HOST PORT: two commands that are typed at once would each count the other's server. Each therefore
# first creates the same ephemeral znode, which ends with its session after 10 s. The error -110 says that it exists.
zkr_wait_for_turn() {
  deadline=$(($(date +%s) + 60)) has_waited=
  while [ "$(zkr_error_of "$1" "$2" "$(zkr_create_request /zk-stop 1)" 61)" = -110 ]; do
    [ "$(date +%s)" -lt "$deadline" ] || zkr_refuse_stop 'The znode /zk-stop of another zk_stop still exists.'
    [ -n "$has_waited" ] || echo 'Waiting for an earlier zk_stop.'
    has_waited=1
    sleep 1
  done
}

# Prints the voters of the running servers of release 3.4, which reports no list.
zkr_unreported_voters() {
  if [ -n "$VOTERS" ]; then echo "$VOTERS" && return; fi
  [ "$(date -r "$list" +%s)" -le $(($(zkr_start_time) + 2)) ] ||
    zkr_fail "Nothing was stopped. $list was edited after the start, so it does not show how many servers a quorum needs." \
      "Set VOTERS to the ids with which the servers have started, as in: VOTERS='1 2 3'"
  zkr_voters_in "$servers"
}

# Fails unless the other servers that serve now are a majority in the list of each running process.
zkr_require_other_quorum() {
  peers=$(zkr_ask_peers)
  answering=$(zkr_print "$peers" | grep -E ' (leader|follower)$')
  # A server that is looking for a leader would have joined any quorum.
  if [ "$mode" = 'no answer' ] && [ -z "$answering" ] && zkr_has 'not serving$' "$peers"; then return; fi
  if grep -q '^[[:space:]]*group\.' "$list"; then zkr_refuse_stop 'The server list has groups, so a majority may not be a quorum.'; fi
  serving='' lists=$(zkr_voters_in "$(zkr_open_session "$address" "$port" | zkr_parse_list)")
  if [ "$(zkr_print "$answering" | grep -c .)" -ge "$majority" ]; then zkr_wait_for_turn "$address" "$port"; fi
  for entry in $(zkr_print "$answering" | cut -d ' ' -f 1,3,4 | tr ' ' /); do
    peer=${entry%%/*} peer_port=${entry##*/} host=$(echo "$entry" | cut -d / -f 2)
    if zkr_identify "$peer" "$host" "$peer_port"; then
      serving="$serving $peer" lists="$lists,$(zkr_voters_in "$running_list")"
    else
      zkr_unidentified "$peer" "$host" "$peer_port"
    fi
  done
  if ! zkr_has '[0-9]' "$lists" && [ -n "$serving" ]; then lists=$(zkr_unreported_voters) || exit; fi
  zkr_has '[0-9]' "$lists" || lists=$(zkr_voters_in "$servers")
  shortfall=$(echo "$lists" | tr , '\n' | awk -v serving="$serving " 'NF {
    count = 0; needed = int(NF / 2) + 1; lists++
    for (i = 1; i <= NF; i++) if (index(serving, " " $i " ")) count++
    if (count < needed) shortfall = count " would be serving, and a quorum needs " needed
  } END { print (shortfall != "" ? shortfall : lists ? "none" : "no server would be serving") }')
  [ "$shortfall" = none ] || zkr_refuse_stop "Without this server, $shortfall."
}

# zk_stop [--force]: stops this server, unless the quorum may need it.
zk_stop() (
  zkr_begin
  case $1:$mode in
  --force:* | *:stopped | *:'not serving' | *:read-only | *:observer) zkr_stop_process "$1" ;;
  *)
    zkr_require_other_quorum
    zkr_stop_process
    if zkr_is_serving "$mode"; then zkr_note left-quorum; fi
    ;;
  esac
)

zkr_has_left_quorum() {
  zkr_notes | tail -n 1 | awk -v now="$(date +%s)" '{ isRecent = $2 == "left-quorum" && $1 > now - 60 } END { exit !isRecent }'
}

# zkr_prepare_start [--force]. ZooKeeper loads logs with a gap without an error, and then serves a tree that lacks writes.
zkr_prepare_start() (
  zkr_require_data
  if ! zkr_has_data; then zkr_note cleared && exit; fi
  zkr_describe_data
  if zkr_has_gap; then
    zkr_print "$description" | grep -E '^(Damaged|Unknown)'
    zkr_note gap
    [ "$1" = --force ] || zkr_fail 'On these logs, the server would serve a tree that lacks writes. Begin again at step 1.'
  fi
  # A leader can make this server discard transactions, unless it has just left a quorum that is still serving.
  if [ "$voters" -gt 1 ] && ! zkr_has_left_quorum; then zkr_make_copy; fi
)

# zk_start [--force]: starts this server, and waits until it serves or needs further servers.
zk_start() (
  zkr_begin
  if [ "$mode" != stopped ]; then echo 'This server is already running. To restart it, run zk_stop first.'; exit; fi
  zkr_prepare_start "$1" || [ "$1" = --force ] ||
    zkr_fail 'The server was not started. To start it despite this, run: zk_start --force'
  zkr_run_command "$START" start
  zkr_wait_for_start
)

zkr_wait_for_start() {
  deadline=$(($(date +%s) + 90)) exits=0 started=
  while [ "$(date +%s)" -lt "$deadline" ]; do
    sleep 1
    zkr_read_mode
    if [ -z "$pid" ] || [ "$pid" != "${started:-$pid}" ]; then exits=$((exits + 1)); fi
    started=$pid
    if zkr_is_serving "$mode"; then echo "Started. Mode: $mode"; return; fi
    [ "$exits" -lt 4 ] || zkr_fail "The server has exited, or START did not start it with $conf. Run zk_log for the reason."
    if [ "$mode" = 'not serving' ] && [ "$voters" -gt 1 ]; then
      running=$(zkr_ask_peers | awk '$2 == "voter" && $5 != "no" && !seen[$3, $4]++ { count++ } END { print count + 1 }')
      if [ "$running" -lt "$majority" ]; then echo "Started. $running of $voters voters answer, and a quorum needs $majority."; return; fi
    fi
  done
  zkr_fail 'The server runs, but does not serve after 90 s. Start no further server, and run zk_log.'
}
