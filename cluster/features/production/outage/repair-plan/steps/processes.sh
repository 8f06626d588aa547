# shellcheck shell=sh
# Functions that observe servers. shell-script.ts copies those that a step uses into its script, without the comments.
# $Q is the Bash command that sends `srvr`.

# Ends a script that has changed nothing.
refuse() {
  echo "Refused: $1" >&2
  exit 3
}

check_host() {
  [ "$(uname -n)" = "$1" ] || refuse "This step is for the host $1."
}

# zkpids CONFIG [DATA_DIR] prints the ids of ZooKeeper's processes, except those that are known to use other files.
zkpids() {
  main='(QuorumPeer|ZooKeeperServer)Main'
  for p in $(matching_processes); do
    a=$(config_of "$p")
    [ -z "$a" ] || (is_other_config "$p" "$a" "$1" && ! uses_data "$p" "$a" "${2-}") || echo "$p"
  done 2>/dev/null
}

# Reading the arguments of a hung process can block, but reading its name cannot.
matching_processes() {
  timeout 5 pgrep -f "$main" && return
  case $? in 124 | 143) grep -lx java /proc/[0-9]*/comm ;; *) pgrep -f "$main" || grep -alE "$main" /proc/[0-9]*/cmdline ;; esac | cut -d/ -f3
}

# config_of PID prints the argument after the main class.
config_of() {
  if [ -r "/proc/$1/cmdline" ]; then
    tr '\0' '\n' <"/proc/$1/cmdline" | sed -En "/$main\$/{n;p;}"
  else
    # ps separates the arguments with spaces, so the path is the longest beginning that names a file.
    a=$(ps -ww -o args= -p "$1" | sed -En "s/.*$main //p")
    until [ -f "$a" ] || [ "$a" = "${a% *}" ]; do a=${a% *}; done
    printf '%s\n' "$a"
  fi
}

# is_other_config PID ARGUMENT CONFIG needs a subshell. A process in a container can have another file under the same path.
# shellcheck disable=SC3013 # Every supported shell has -ef.
is_other_config() {
  case $2 in
    /*) [ ! -f "/proc/$1/root$2" ] || [ "/proc/$1/root$2" -ef "$2" ] || return 0 ;;
    *) cd "/proc/$1/cwd" || return ;;
  esac
  [ -f "$3" ] && [ ! "$2" -ef "$3" ]
}

# uses_data PID ARGUMENT DATA_DIR needs a subshell. A supervisor may write a new configuration for each start.
# shellcheck disable=SC3013 # Every supported shell has -ef.
uses_data() {
  r=/proc/$1/root
  cd "/proc/$1/cwd" || r=
  case $2 in /*) a=$r$2 ;; *) a=$2 ;; esac
  a=$(sed -n 's/[[:space:]]*$//; s/^[[:space:]]*dataDir[=: ]*//p' "$a" | tail -n 1)
  case $a in /*) a=$r$a ;; esac
  [ "$a" -ef "$3" ]
}

# Refuses if a process writes to a log that was deleted from the server's folder.
# shellcheck disable=SC2010 # Only ls shows both the access mode and the target.
check_log_not_deleted() {
  real=$(cd -P "$L"/version-2 2>/dev/null && pwd)
  ! ls -ln /proc/[0-9]*/fd 2>/dev/null | grep -F -e "$L"/version-2/log. -e "${real:-$L}/log." |
    grep -q '^l-w.*(deleted)' || refuse 'Its log was deleted, so a stop would lose writes. Do not stop it.'
}

check_epoch_at_most() {
  ! [ "$(cat "$D"/version-2/currentEpoch 2>/dev/null)" -gt "$1" ] 2>/dev/null ||
    refuse 'The server has been in a quorum since the collection. Do not stop it.'
}

# ask HOST PORT prints the response to `srvr`, if there is one. Without Bash, no response would prove nothing.
ask() {
  command -v bash >/dev/null || refuse 'This step needs Bash.'
  bash -c "$Q" "$1" "$2" 2>/dev/null || true
}

# read_response COMMAND [PATTERN SECONDS] sets $response. It repeats the command until that matches, or the time is over.
read_response() {
  deadline=$(($(date +%s) + ${3:-0}))
  while :; do
    response=$(eval "$1") || [ $? != 3 ] || exit 3
    printf '%s\n' "$response" | grep -Eq "${2:-.}" && return
    [ "$(date +%s)" -lt "$deadline" ] || return
    sleep 0.25 2>/dev/null || sleep 1
  done
}

# The following checks take a server's name, and the command that prints its response.
check_peer_stopped() {
  ! read_response "$2" '[Zz]oo[Kk]eeper|Mode: ' || refuse "The plan expects $1 to be stopped."
}

check_peer_running() {
  read_response "$2" . 60 || refuse "The plan expects $1 to be running."
}

check_peer_without_quorum() {
  check_peer_running "$@"
  echo "$response" | grep -Eq 'not currently|read-only' || refuse "The plan expects $1 to be running without a quorum."
}

check_not_serving() {
  ! read_response "$2" 'Mode: [lfos]' || refuse "The plan expects $1 not to be serving."
}

# The peer's zxid must be at least $3, and below $4 if that is given.
check_peer_serving() {
  z=-1
  if read_response "$2" '^Mode: [lfo]'; then z=$(echo "$response" | sed -En 's/^Zxid: (0x[0-9a-f]+)$/\1/p'); fi
  [ $((${z:=-1} >= $3 && z < ${4:-z + 1})) = 1 ] || refuse "The plan expects $1 to be serving in the same quorum."
}

# wait_until_serving COMMAND SECONDS TEST ends early if TEST shows three times that the server is stopped.
wait_until_serving() {
  end=$(($(date +%s) + $2)) absent=0
  echo "Waiting up to $2 s for the server to serve."
  until read_response "$1" 'Mode: [lfos]' 4; do
    if [ -z "$response" ] && eval "$3"; then absent=$((absent + 1)); fi
    [ "$absent" -lt 3 ] || { echo 'The server has exited.' >&2 && exit 1; }
    [ "$(date +%s)" -lt "$end" ] || { echo "${response:-The server does not respond.}" >&2 && exit 1; }
  done
  echo "$response" | grep Mode:
}
