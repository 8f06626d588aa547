# shellcheck shell=sh
# shellcheck disable=SC2016 # The inner shells expand these variables.
# Functions for a server that is started by the script of its distribution.

# Runs a command with the variables of the user's login profile, which neither ssh nor sudo reads.
with_profile() {
  bash -lc 'exec "$@"' bash "$@" </dev/null
}

# preview_start LAUNCHER SCRIPT sets $preview to a text with the flags of a start, or fails with $problem.
# The text is never printed, because flags can be secret. Only Apache's script can print its command.
preview_start() {
  if grep -q print-cmd "$2"; then
    preview=$("$1" "$2" print-cmd "$C" 2>/dev/null)
    case $preview in *'directory is missing'*) problem='lacks a folder version-2' && return 1 ;; esac
    java=$(printf '%s\n' "$preview" | sed -n 's/^"\{0,1\}\([^"]*java\)"\{0,1\} .*/\1/p')
    out=$(printf '%s\n' "$preview" | sed -n 's/.* > "\(.*\)" 2>&1.*/\1/p')
    [ -e "$out" ] || out=${out%/*}
    problem="cannot write to $out"
    [ -z "$out" ] || [ -w "$out" ] || return
    preview="$preview $("$1" env | grep 'JAVA.*_OPTIONS=')"
  else
    preview=$("$1" env; cat "$2" "${2%/*}"/kafka-run-class.sh 2>/dev/null)
    java=$("$1" sh -c 'echo "${JAVA_HOME:+$JAVA_HOME/bin/}java"' | tail -n 1)
    ! grep -Eq 'JAVA_HOME=|/bin/java|^ *(\.|source) ' "$2" || return 0
  fi
  problem="finds no Java${java:+ at $java}"
  "$1" sh -c 'j=$(command -v "$0") && [ -x "$j" ]' "$java" >/dev/null
}

check_script() {
  [ -x "$1" ] || refuse "The user $(id -un) cannot run $1."
}

# choose_launcher SCRIPT REQUIRED EXPECTED [WAY] sets $launcher to the environment that gives the required flags, and most of
# the expected ones. If none are known, the profile is preferred, because it may turn on authentication.
choose_launcher() {
  check_script "$1"
  launcher='' fewest=999
  set -f
  if [ -n "$3" ]; then ways='env with_profile'; else ways='with_profile env'; fi
  for way in ${4:-$ways}; do
    preview_start "$way" "$1" || continue
    for f in $2; do case $preview in *"$f"*) ;; *) problem="would omit $f" && continue 2 ;; esac; done
    n=0
    for f in $3; do case $preview in *"$f"*) ;; *) n=$((n + 1)) ;; esac; done
    [ "$n" -ge "$fewest" ] || launcher=$way fewest=$n
    [ "$n" -gt 0 ] || break
  done
  set +f
  [ -n "$launcher" ] || refuse "$1 $problem, with or without the login profile of $(id -un)."
}

# After a reboot, another process can have that id. The script would then end it, or refuse to start.
remove_stale_pid_file() {
  f="$D"/zookeeper_server.pid
  [ ! -f "$f" ] || zkpids "$C" "$D" | grep -qxF -e "$(cat "$f")" || rm -f "$f"
}
