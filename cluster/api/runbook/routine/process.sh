# ---- The processes on this host -------------------------------------------------------------------------------------

# The commands find the process themselves, so this default gives them nothing.
zkr_is_function zk_pid || zk_pid() (
  [ -z "${zkr_is_searching:-}" ] || exit 1
  zkr_prepare_shell
  zkr_find_server
  [ -n "$pid" ] && echo "$pid"
)

zkr_has_proc() { [ -d /proc/self ]; }

# Prints the prefix below which a process sees its files. It matters for a container.
zkr_root_of() { if zkr_has_proc && [ -d "/proc/$1/root/" ]; then echo "/proc/$1/root"; fi; }

zkr_lsof() { lsof -nP -a -Fn -p "$@" 2>/dev/null | sed -n 's/^n//p'; }

# zkr_path_in PID PATH: resolves a path as that process does.
zkr_path_in() {
  case $2 in /*) zkr_print "$2" && return ;; esac
  if zkr_has_proc; then base=$(readlink "/proc/$1/cwd"); else base=$(zkr_lsof "$1" -d cwd); fi
  if [ "$base" -ef . ]; then zkr_print "$2"; else zkr_print "${base:-/proc/$1/cwd}/$2"; fi
}

# Sets processes to one line "PID CONFIGURATION" for each ZooKeeper server, and pid to the answer of zk_pid.
zkr_list_processes() {
  # In another locale, ps replaces the characters of a path that are outside ASCII.
  if zkr_has_proc; then locale=C.UTF-8; else locale=en_US.UTF-8; fi
  processes=$(LC_ALL=$locale ps -A -ww -o pid= -o ucomm= -o args=) || zkr_fail 'ps does not work. Install the package procps.'
  processes=$(zkr_print "$processes" |
    sed -nE 's/^ *([0-9]+) +java .*\.(QuorumPeerMain|ZooKeeperServerMain) +/\1 /p' |
    while read -r process file; do zkr_print "$process $(zkr_path_in "$process" "$file")"; done)
  pid=$(zkr_is_searching=1; zk_pid)
  [ $? -le 1 ] || zkr_fail 'zk_pid does not work. Define it so that it prints the process id of the server.'
  case $pid in *[!0-9]*) zkr_fail 'zk_pid finds several processes. Define it so that it prints only that of this server.' ;; esac
  if [ -n "$pid" ] && ! zkr_exists "$pid"; then pid=; fi
}

zkr_exists() { ps -o stat= -p "$1" | grep -qv Z; }

# zkr_file_of PID: prints the configuration file of a server's process.
zkr_file_of() { zkr_print "$processes" | sed -n "s/^$1 //p"; }

# zkr_is_own PID CONFIGURATION: succeeds if that process has the configuration or the data folder of this server.
zkr_is_own() (
  root=$(zkr_root_of "$1")
  case $2 in /*) file=$root$2 ;; *) file=$2 ;; esac
  [ ! "$file" -ef "$conf" ] || exit 0
  folder=$(zkr_setting dataDir "$file" 2>/dev/null)
  [ -n "$folder" ] || exit 1
  folder=$(zkr_path_in "$1" "$folder")
  case $folder in /*) folder=$root$folder ;; esac
  [ "$folder" -ef "$data" ]
)

# Follows zkr_list_processes. Sets pid to the process of this server, and others to the lines of the other servers.
zkr_select_process() {
  own=$(zkr_print "$processes" | while read -r process file; do
    if [ -n "$process" ] && zkr_is_own "$process" "$file"; then echo "$process"; fi
  done)
  case $own in *[!0-9]*) zkr_fail "Several processes use the data of this server: $(echo "$own" | tr '\n' ' ')" ;; esac
  if [ -n "$pid" ] && [ "$pid" != "$own" ] && [ -f "$(zkr_file_of "$pid")" ]; then
    zkr_fail "zk_pid names a process that runs with $(zkr_file_of "$pid"), and not with $conf. Correct CONF or zk_pid."
  fi
  pid=${own:-$pid}
  others=$(zkr_print "$processes" | grep -v "^$pid ")
}

zkr_is_running() {
  zkr_list_processes
  zkr_select_process
  [ -n "$pid" ]
}

# zkr_property NAME: prints a system property of the process.
zkr_property() {
  [ -z "$pid" ] || ps -ww -o args= -p "$pid" | sed -n "s/.* -D$1=\([^ ]*\).*/\1/p"
}

# Prints when the process started, in seconds since 1970.
zkr_start_time() {
  ps -o etime= -p "$pid" | awk -F '[-:]' -v now="$(date +%s)" '{
    printf "%.0f\n", now - $NF - 60 * $(NF - 1) - (NF > 2 ? 3600 * $(NF - 2) : 0) - (NF > 3 ? 86400 * $1 : 0)
  }'
}

# Prints the open files of the process.
zkr_open_files() {
  if zkr_has_proc; then find "/proc/$pid/fd" -type l -exec readlink {} + 2>/dev/null; else zkr_lsof "$pid"; fi
}

# Prints "PORT ADDRESS" for each socket on which the process listens. The address is one at which this host reaches the
# socket, or "-" for IPv6. Fails if this user or this network namespace cannot see the sockets.
zkr_listening_sockets() {
  if zkr_has_proc; then
    [ "/proc/$pid/ns/net" -ef /proc/self/ns/net ] || return 1
    { zkr_open_files; cat /proc/net/tcp /proc/net/tcp6 2>/dev/null; } |
      awk '/^socket:/ { own[$0] } $4 == "0A" && ("socket:[" $10 "]") in own { print $2 }' |
      sed -E 's/^0{16}FFFF0000//; s/^0*:/0100007F:/' | while IFS=: read -r bytes number; do
      if [ ${#bytes} -gt 8 ]; then echo "$((0x$number)) -" && continue; fi
      echo "$((0x$number)) $((0x$bytes & 255)).$((0x$bytes >> 8 & 255)).$((0x$bytes >> 16 & 255)).$((0x$bytes >> 24))"
    done
  else
    [ -n "$(zkr_lsof "$pid" -d cwd)" ] || return 1
    zkr_lsof "$pid" -iTCP -sTCP:LISTEN | sed -E 's/^\*/127.0.0.1/; s/^\[.*\]/-/; s/(.*):(.*)/\2 \1/'
  fi
}
