# ---- Asking the servers ---------------------------------------------------------------------------------------------

# zkr_send HOST PORT FORMAT [BYTES]: sends a request, and prints the answer or its first bytes. It waits for 10 s.
zkr_send() (
  # shellcheck disable=SC2016 # The inner shell expands its own arguments.
  bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf "$2" >&3 && exec head -c "${3:-1000000}" <&3' "$@" &
  client=$!
  (
    trap 'kill -9 $!; wait; exit' TERM
    sleep 10 &
    wait
    kill "$client"
  ) >/dev/null &
  wait "$client"
  kill $!
  wait
) 2>/dev/null

zkr_srvr() { zkr_send "$1" "$2" srvr; }

# zkr_field NAME: reads an answer to "srvr", and prints one of its values.
zkr_field() { sed -n "s/^$1: //p"; }

# Reads an answer to "srvr".
zkr_mode_of_answer() {
  sed -n -e 's/^Mode: //p' -e 's/.*not currently serving.*/not serving/p' | grep . || echo 'no answer'
}

zkr_is_serving() { case $1 in leader | follower | observer | standalone) return 0 ;; *) return 1 ;; esac }
zkr_is_leader() { [ "$mode" = leader ] || [ "$mode" = standalone ]; }

# Sets address and port to the client socket among the given ones. The configuration may have been edited since the start.
# The ports that it names for other purposes, and the default of the AdminServer, get no request.
zkr_choose_socket() {
  socket=$(zkr_print "$1" | grep "^$port " || zkr_print "$1" | while read -r number host; do
    if [ "${host:--}" = - ] || [ "$number" = 8080 ]; then continue; fi
    if grep -hE "^[^#;]*[:=] *$number([^0-9]|\$)" "$conf" "$list" | grep -qv '^ *clientPort'; then continue; fi
    if [ "$(zkr_srvr "$host" "$number" | zkr_mode_of_answer)" != 'no answer' ]; then echo "$number $host" && break; fi
  done)
  [ -n "$socket" ] || return 1
  port=${socket%% *}
  [ "${socket##* }" = - ] || address=${socket##* }
}

# Sets mode, and answer to the server's own answer. Another server can listen on the port of the configuration.
zkr_read_mode() {
  command -v bash >/dev/null || zkr_fail 'Bash is needed to ask the servers. Install it.'
  answer='' has_no_socket=''
  if zkr_is_running && sockets=$(zkr_listening_sockets) && ! zkr_choose_socket "$sockets"; then
    has_no_socket=1
  else
    answer=$(zkr_srvr "$address" "$port")
  fi
  mode=$(zkr_print "$answer" | zkr_mode_of_answer)
  if [ -n "$pid" ]; then return; fi
  if [ "$mode" = 'no answer' ]; then mode=stopped && return; fi
  zkr_is_running || zkr_fail "A server answers on port $port, but no process runs with $conf. Correct CONF, PORT or zk_pid."
  zkr_read_mode
}

zkr_address_of() { getent hosts "$1" 2>/dev/null | awk 'NR == 1 { print $1 }' | grep . || echo "$1"; }

zkr_is_this_host() {
  case $(zkr_address_of "$1") in
  127.* | ::1 | localhost | "$(zkr_address_of "$(zkr_listed "$id" 3)")") return 0 ;;
  *) return 1 ;;
  esac
}

# zkr_local_peer QUORUM_ADDRESS: prints "HOST PORT" for the process on this host that has this quorum address.
zkr_local_peer() {
  zkr_print "$others" | while read -r pid conf; do
    (
      HOST='' PORT=''
      zkr_read_configuration
      if [ -n "$port" ] && [ "$(zkr_listed "$id" 4)" = "$1" ]; then echo "$address $port"; fi
    ) 2>/dev/null
  done | head -n 1
}

# Prints "ID ROLE HOST PORT MODE" for each other server. The port is "-" if it is unknown. Only zkr_identify shows that
# an answer has come from that server.
zkr_ask_peers() {
  zkr_print "$servers" | while read -r peer role host quorum client_host client_port; do
    if [ -z "$peer" ] || [ "$peer" = "$id" ]; then continue; fi
    if [ "$client_host" = - ]; then client_host=$host; fi
    target="$client_host $client_port"
    if [ "$client_port" = - ]; then
      if zkr_is_this_host "$host"; then target=$(zkr_local_peer "$quorum"); else target="$host $port"; fi
    fi
    for entry in $(echo "${PEERS:-}" | tr -d '[]'); do
      if [ "${entry%%=*}" = "$peer" ]; then entry=${entry#*=} && target="${entry%:*} ${entry##*:}"; fi
    done
    if [ -z "$target" ]; then echo "$peer $role $host - no answer" && continue; fi
    echo "$peer $role $target $(zkr_srvr "${target% *}" "${target#* }" </dev/null | zkr_mode_of_answer)"
  done
}

# Names the leader among the lines of zkr_ask_peers.
zkr_leader_name() { awk '$5 == "leader" { name = ", server " $1 " (" $3 ")" } END { print "the leader" name }'; }

# The few requests below need no Java. The client of release 3.4 cannot connect on a current one.

# Prints each argument as a 32-bit number of ZooKeeper's protocol, in the escapes of printf.
zkr_numbers() {
  for number; do
    printf '\\%03o' $((number >> 24 & 255)) $((number >> 16 & 255)) $((number >> 8 & 255)) $((number & 255))
  done
}

# Prints a ConnectRequest for a new session of 10 s. The answer has 41 bytes, and the session id begins at byte 13.
zkr_connect_request() { printf '%s\\000' "$(zkr_numbers 45 0 0 0 10000 0 0 16 0 0 0 0)"; }

zkr_bytes() { od -An -v -tu1 | tr -s ' \t\n' '\n' | grep .; }

# Prints the requests getData (4) for /zookeeper/config, and closeSession (-11).
zkr_read_request() { printf '%s/zookeeper/config\\000' "$(zkr_numbers 30 1 4 17)"; }
zkr_close_request() { zkr_numbers 8 2 -11; }

# zkr_create_request PATH FLAGS: prints the request create (1) for an empty znode that is open to all.
zkr_create_request() {
  printf '%s' "$(zkr_numbers $((47 + ${#1})) 1 1 ${#1})$1$(zkr_numbers 0 1 31 5)world$(zkr_numbers 6)anyone$(zkr_numbers "$2")"
}

# zkr_error_of HOST PORT REQUESTS [BYTES]: prints the error code of the first request in a new session, or nothing.
zkr_error_of() { zkr_send "$1" "$2" "$(zkr_connect_request)$3" "$4" | zkr_bytes | awk 'NR == 61 { print ($1 ? $1 - 256 : 0) }'; }

# zkr_open_session HOST PORT: prints the id of the server, which is the first byte of each of its session ids. From
# release 3.5, the server list of its process follows.
zkr_open_session() {
  zkr_send "$1" "$2" "$(zkr_connect_request; zkr_read_request; zkr_close_request)" | zkr_bytes |
    awk 'NR == 13 { print } NR > 65 { printf "%c", ($1 > 31 && $1 < 127 ? $1 + 0 : 10) } END { print "" }'
}

zkr_zxid_of() { zkr_srvr "$1" "$2" | zkr_field Zxid | grep -x '0x[0-9a-f]*'; }

# zkr_identify ID HOST PORT: succeeds if the server at that address has that id, and grants a session now. If this
# server serves, the session must also reach it, which shows that both are in one ensemble. Sets running_list.
zkr_identify() {
  before=$(zkr_zxid_of "$address" "$port")
  session=$(zkr_open_session "$2" "$3")
  zkr_has "^$(($1 % 256))\$" "$(zkr_print "$session" | head -n 1)" || return 1
  running_list=$(zkr_print "$session" | zkr_parse_list)
  [ -n "$before" ] || return 0
  reached=$(zkr_zxid_of "$2" "$3") || return 1
  # A local session is not a transaction.
  if [ "$(zkr_setting localSessionsEnabled)" = true ]; then before=$((before - 1)); fi
  [ $((reached)) -gt $((before)) ] || return 1
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    after=$(zkr_zxid_of "$address" "$port") && [ $((after)) -ge $((reached)) ] && return 0
    sleep 0.3
  done
  return 1
}

zkr_unidentified() {
  echo "What answers at $2:$3 is not shown to be server $1 of this ensemble." \
    'It may have just stopped. If it has another client port, set PEERS.'
}
