# shellcheck shell=sh
# shellcheck disable=SC2154 # inspect-start.ts sets pid, unit and the other variables.
# shellcheck disable=SC2016 # The inner shells expand these variables.
# Reports facts about a running server and about files on its host. It changes nothing and runs none of those files.
# Each record is a name and a value, and each of those ends with a zero byte.

# record NAME COMMAND...
record() {
  printf '%s\000' "$1" && shift
  # Only this shell can remember that a mount is silent.
  answers "${2-}"
  "$@" | tr '\000' '\001'
  printf '\000'
}

# as_server COMMAND... runs a command with the ids of the server's process. A plus sign avoids a look-up.
as_server() {
  if [ "$(id -u)" = "$user_id" ]; then "$@"; else chroot --userspec="+$user_id:+${group_ids%%,*}" --groups="+$(echo "$group_ids" | sed 's/,/,+/g')" / "$@"; fi
}

read_ids() {
  user_id=$(sed -En 's/^Uid:[[:space:]]*([0-9]+).*/\1/p' "/proc/$pid/status")
  group_ids=$(sed -En 's/^(Gid|Groups)://p' "/proc/$pid/status" | tr -cs 0-9 , | sed 's/^,//; s/,$//')
}

# Prints the program and the arguments of each ancestor on one line.
ancestors() {
  ancestor=$pid
  while ancestor=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$ancestor/status") && [ "${ancestor:-0}" -gt 0 ]; do
    cat "/proc/$ancestor/comm" "/proc/$ancestor/cmdline" | tr '\n' '\000' && echo
  done
}

show_unit() { bounded 10 'program systemctl' systemctl show -p "$1" "$2"; }

describe_process() {
  record arguments cat "/proc/$pid/cmdline"
  record environment as_server cat "/proc/$pid/environ"
  record program as_server readlink "/proc/$pid/exe"
  record folder as_server readlink "/proc/$pid/cwd"
  record key as_server od -An -tx1 "/proc/$pid/auxv"
  record descriptors as_server ls -ln "/proc/$pid/fd/"
  record mounts cat "/proc/$pid/mountinfo"
  record ancestors ancestors
  record ids echo "$user_id,$group_ids"
  record account bounded 5 'user database' getent passwd "$user_id"
  record availableKiB memory_kib MemAvailable left
  record system uname -a
  record ephemeralPorts cat /proc/sys/net/ipv4/ip_local_port_range
  [ -z "$login_user" ] || record login bounded 10 'program sudo' sh -c "$as_user" "$login_user" sh -c 'tr "\000" "\001" </proc/$$/environ'
  [ -n "$unit" ] || return 0
  record unit show_unit FragmentPath,DropInPaths,NeedDaemonReload,LoadState "$unit"
  record managerEnvironment bounded 10 'program systemctl' systemctl show-environment
}

# describe_paths PATH... reports the way to each path, the status of every part, and what the server's user may do.
describe_paths() {
  for path; do
    shift
    # A path on a silent mount has no status, and so stays unknown.
    answers "$path" || { printf 'parts %s\000\000' "$path" && continue; }
    set -- "$@" "$path"
    printf 'parts %s\000' "$path" && path_parts "$path"
    # Outside this user's reach, a file may exist although it has no status.
    if [ -e "$path" ] || is_absent "$path"; then printf '%s\000' "${visited:-/}"; else printf '\000'; fi
  done
  printf 'status\000'
  for path in / "$@"; do path_parts "$path" && echo /; done | sort -u | tr '\n' '\000' | xargs -0 stat -c '%Z %Y %f %s %n'
  printf '\000'
  as_server sh -c 'for path; do
    printf "access %s\000" "$path"; for right in r w x; do ! test "-$right" "$path" || printf "$right"; done; printf "\000"
  done' sh "$@"
}

content() { answers "$1" && [ -f "$1" ] && [ -r "$1" ] && printf + && head -c "$content_bytes_max" "$1"; }
entries() { answers "$1" && [ -r "$1" ] && [ -x "$1" ] && echo . && ls -- "$1"; }
newest_change() { answers "$1" && find -L "$1/bin" "$1/lib" "$1/conf" -maxdepth 3 ! -name cacerts -exec stat -Lc %Z {} + | sort -n | tail -n 1; }
addresses() { bounded 2 "host $1" getent ahosts "$1"; }
group() { bounded 5 'user database' getent group "$1"; }
unit_state() { show_unit ActiveState,LoadState "$1"; }
