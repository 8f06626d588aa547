#!/bin/sh
# Stands in for systemd with simple services that have Restart=always.
verb=$1 names=''
shift
while [ $# -gt 0 ]; do
  case $1 in -p) shift && names="$names $1" ;; -*) ;; *) unit=${1%.service} ;; esac
  shift
done
file=/etc/systemd/system/$unit.service state=/run/$unit

setting() { sed -n "s/^$1=//p" "$file"; }
main_pid() { pid=$(cat "$state.pid" 2>/dev/null) && [ -d "/proc/$pid" ] && echo "$pid"; }

property() {
  case $1 in
    Id | Names) echo "$unit.service" ;;
    FragmentPath) echo "$file" ;;
    LoadState) echo loaded ;;
    NeedDaemonReload) echo no ;;
    MainPID) main_pid || echo 0 ;;
    ActiveState) if main_pid >/dev/null; then echo active; elif [ -f "$state.loop" ]; then echo activating; else echo inactive; fi ;;
    SubState) if main_pid >/dev/null; then echo running; elif [ -f "$state.loop" ]; then echo auto-restart; else echo dead; fi ;;
    ExecStart) setting ExecStart | sed 's/^\([^ ]*\).*/{ path=\1 ; argv[]=& ; ignore_errors=no }/' ;;
    *) setting "$1" ;;
  esac
}

supervise() {
  echo $$ >"$state.loop"
  echo "0::/system.slice/$unit.service" >"$state.cgroup"
  while :; do
    # shellcheck disable=SC2046 # The command has several words.
    USER=zookeeper setpriv --reuid zookeeper --regid zookeeper --clear-groups $(setting ExecStart) &
    echo $! >"$state.pid"
    mount --bind "$state.cgroup" "/proc/$!/cgroup"
    wait
    sleep 2
  done
}

[ "$verb" != show-environment ] || { echo "PATH=$PATH" && exit; }
[ -f "$file" ] || { echo "Unit $unit.service not found." >&2 && exit 5; }
case $verb in
  cat) cat "$file" ;;
  show) for name in $(echo "$names" | tr , ' '); do echo "$name=$(property "$name")"; done ;;
  is-enabled) echo enabled ;;
  is-active) property ActiveState ;;
  reset-failed) ;;
  supervise) supervise ;;
  start)
    [ -f "$state.loop" ] || setsid "$0" supervise "$unit" </dev/null >>"/var/log/$unit.journal" 2>&1 &
    sleep 0.2
    ;;
  stop)
    [ ! -f "$state.loop" ] || { kill "$(cat "$state.loop")" && rm "$state.loop"; }
    while pid=$(main_pid); do kill "$pid" && sleep 0.1; done
    ;;
  *) echo "This stand-in for systemctl does not know $verb." >&2 && exit 1 ;;
esac
