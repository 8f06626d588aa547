#!/bin/sh
# Stands in for systemd on the first host of the sandbox, which has one simple service.
state=/srv/zk-1/systemd
fragment=/etc/systemd/system/muster-trial.service

# Prints the values of a setting since the last empty one, which resets the list.
values() { sed -n "s/^$1=//p" "$state/loaded" | tac | sed '/^$/,$d' | tac; }

is_active() { [ -d "/proc/$(cat "$state/pid" 2>/dev/null || echo none)" ]; }

property() {
  case $1 in
    Id | Names) basename "$fragment" ;;
    FragmentPath) sed -n 1p "$state/paths" ;;
    DropInPaths) sed 1d "$state/paths" | xargs ;;
    NeedDaemonReload) if [ "$(xargs cat <"$state/paths")" = "$(cat "$state/loaded")" ]; then echo no; else echo yes; fi ;;
    LoadState) if [ ! -s "$state/paths" ]; then echo not-found; elif [ -n "$(values ExecStart)" ]; then echo loaded; else echo bad-setting; fi ;;
    ActiveState) if is_active; then echo active; else echo inactive; fi ;;
    MainPID) if is_active; then cat "$state/pid"; else echo 0; fi ;;
    EnvironmentFiles) values EnvironmentFile | sed 's/$/ (ignore_errors=no)/' ;;
    ExecStart | ExecStartPre) values "$1" | sed 's/^\([^ ]*\).*/{ path=\1 ; argv[]=& ; ignore_errors=no }/' ;;
    *) values "$1" | paste -s -d ' ' ;;
  esac
}

show() {
  names= has_names=yes
  while [ $# -gt 0 ]; do
    case $1 in -p | --property) shift && names="$names $1" ;; --property=*) names="$names ${1#*=}" ;; --value) has_names= ;; esac
    shift
  done
  for name in $(echo "$names" | tr , ' '); do echo "${has_names:+$name=}$(property "$name")"; done
}

start() {
  [ "$(property LoadState)" = loaded ] || exit 5
  user=$(values User | tail -n 1)
  set -- setpriv --reuid "${user:-root}" --regid "$(id -g "${user:-root}")" --clear-groups env -i PATH=/usr/sbin:/usr/bin USER="$user"
  for file in $(values EnvironmentFile); do
    [ -f "$file" ] || exit 1
    for assignment in $(grep -aE '^[A-Za-z_][A-Za-z0-9_]*=' "$file"); do set -- "$@" "$assignment"; done
  done
  values ExecStartPre | while read -r command; do "$@" $command || exit 1; done || exit 1
  setsid "$@" $(values ExecStart) &
  echo $! >"$state/pid"
}

case $1 in
  daemon-reload)
    { [ ! -f "$fragment" ] || for file in "$fragment" "$fragment.d"/*.conf; do [ ! -f "$file" ] || echo "$file"; done; } >"$state/paths"
    xargs -r cat <"$state/paths" >"$state/loaded"
    ;;
  show) show "$@" ;;
  show-environment) echo PATH=/usr/sbin:/usr/bin ;;
  start) start ;;
  stop) if is_active; then kill -9 "$(cat "$state/pid")"; fi ;;
  *) echo "This stand-in for systemctl does not know: $*" >&2 && exit 1 ;;
esac
