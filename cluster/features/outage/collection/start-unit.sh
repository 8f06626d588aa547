# Reads the start of a systemd unit from its files, as systemd does.

# A change of these settings either has no effect on the start, or shows in the traced command.
understood_settings='\[(Unit|Service|Install)\]$
(Description|Documentation|After|Before|Wants|WantedBy|Alias|Restart|RestartSec|StartLimit[A-Za-z]*|SuccessExitStatus)=
(Environment|EnvironmentFile|ExecStart|WorkingDirectory|Type|RemainAfterExit|User)=
(ExecReload|ExecStop|TimeoutStopSec|SyslogIdentifier|Nice|OOMScoreAdjust|LimitCORE|LimitMEMLOCK)=
Limit(NOFILE|NPROC)=([0-9]{4,}|infinity)$
Timeout(Start)?Sec=(0|[1-9][0-9]+s?|[1-9][0-9]*min|infinity)$
Standard(Output|Error)=(journal|syslog|null|inherit)$
KillMode=(control-group|mixed)$
UMask=0?0[0-7]{2}$
Requires=([a-z-]+[.]target ?)+$'

unit_lines() { logical_lines "$1" | sed -E '/^(;|$)/d; s/[[:space:]]*=[[:space:]]*/=/; s/[[:space:]]+$//'; }

# Prints the other settings of a file, except those that the running process shows to work.
other_settings() {
  unit_lines "$1" | grep -Ev -e "$(printf '%s\n' "$understood_settings" | sed 's/^/^/')" | while IFS= read -r line; do
    case $line in
      Group=*) [ "$(getent group "${line#*=}" | cut -d : -f 3)" != "$group_id" ] || continue ;;
      PIDFile=*) ! grep -qsx "$pid" "${line#*=}" || continue ;;
    esac
    printf '%s\n' "$line"
  done
}

loaded_value() { printf '%s\n' "$loaded" | sed -n "s/^$1=//p"; }

# Prints the values of a setting. An empty one resets the list.
unit_values() {
  printf '%s\n' "$unit_settings" | sed -n "s/^$1=//p" | {
    values=
    while IFS= read -r value; do if [ -n "$value" ]; then values=$values$value$newline; else values=; fi; done
    printf %s "$values"
  }
}

split_words() { xargs printf '%s\n' | grep .; }

read_unit() {
  loaded=$(systemctl show -p FragmentPath,DropInPaths,NeedDaemonReload,ExecStart,Environment,EnvironmentFiles,User,WorkingDirectory "$unit.service")
  unit_paths=$(loaded_value FragmentPath
    for file in $(loaded_value DropInPaths) "/etc/systemd/system/$unit.service.d"/*.conf; do
      [ ! -f "$file" ] || echo "${file##*/} $file"
    done | sort -u | cut -d ' ' -f 2)
  instance=${unit#"${unit%@*}"}
  unit_settings=$(for file in $unit_paths; do unit_lines "$file"; done |
    sed "s/%%/%percent/g; s/%[iI]/${instance#@}/g; s/%n/$unit.service/g; s/%N/$unit/g; s/%H/$(uname -n)/g; s/%percent/%/g")
}

# Until a reload, a restart uses the settings that systemd has loaded, but a reboot uses the files.
is_reload_pending() {
  # systemd does not notice the first drop-in of a unit.
  new_files=$(lines_not_in "$unit_paths" "$(loaded_value FragmentPath && loaded_value DropInPaths | tr ' ' '\n')")
  [ "$(loaded_value NeedDaemonReload)" = yes ] || [ -n "$new_files" ] || return 1
  in_files=$(unit_values ExecStart | sed 's/^[-+!]*//'; unit_values Environment; unit_values EnvironmentFile | sed 's/^-//'
    unit_values User | tail -n 1; unit_values WorkingDirectory | tail -n 1 | sed 's/^-//')
  in_use=$(loaded_value ExecStart | sed 's/.*argv\[\]=//; s/ ; ignore_errors=.*//'; loaded_value Environment
    loaded_value EnvironmentFiles | sed 's/ (ignore_errors=.*//'; loaded_value User; loaded_value WorkingDirectory | sed 's/^!//')
  [ "$(printf %s "$in_files" | tr -d "\"' \t\n")" != "$(printf %s "$in_use" | tr -d "\"' \t\n")" ]
}

# Prints the variables of an EnvironmentFile. It fails for a value that is not plain or simply quoted.
environment_file_values() {
  values=$(logical_lines "$1" | sed -En 's/^([A-Za-z_][A-Za-z0-9_]*)[[:space:]]*=[[:space:]]*/\1=/p' | sed 's/[[:space:]]*$//')
  printf '%s\n' "$values" | sed -E "s/^([^=]*=)\"(.*)\"\$/\1\2/; t
s/^([^=]*=)'(.*)'\$/\1\2/"
  grep -Iq '' "$1" || [ ! -s "$1" ] || return
  ! printf '%s\n' "$values" | grep -Evq "^\$|^[^=]*=([]-~ !#-&(-[]*|\"[]-~ !#-[]*\"|'[ -&(-~]*')\$"
}

add_environment_files() {
  for entry in $(unit_values EnvironmentFile); do
    file=${entry#-}
    if [ ! -e "$file" ] && is_absent "$file"; then
      [ "$file" != "$entry" ] || unusable=$unusable$newline$file
    elif [ ! -r "$file" ]; then
      unread_inputs=$unread_inputs$newline$file
    elif start_environment=$start_environment$newline$(environment_file_values "$file"); then
      interpreted=$interpreted$newline$file
    else
      is_environment_exact=
    fi
  done
}

# Sets start_words, start_environment and start_directory. Fails if the unit does not show them.
find_unit_start() {
  read_unit
  [ -n "$unit_paths" ] || { unread_inputs=$unread_inputs$newline$unit.service && return 1; }
  for file in $unit_paths; do
    if [ -r "$file" ]; then interpreted=$interpreted$newline$file; else unread_inputs=$unread_inputs$newline$file; fi
  done
  if is_reload_pending; then echo "reloadPending=$unit.service"; fi
  next_user=$(unit_values User | tail -n 1)
  [ "$(id -u "${next_user:-root}")" = "$user_id" ] || is_other_user=yes
  account=$(getent passwd "$user_id")
  start_environment="PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
USER=${account%%:*}
LOGNAME=${account%%:*}
HOME=$(printf %s "$account" | cut -d : -f 6)
$(printf '%s\n' "$process_environment" | grep -E '^((RUNTIME|STATE|CACHE|LOGS|CONFIGURATION|CREDENTIALS)_DIRECTORY|INVOCATION_ID|SHELL)=')
$(systemctl show-environment | grep -v "=[$]'")
$(unit_values Environment | split_words)"
  is_environment_exact=yes
  add_environment_files
  start_directory=$(unit_values WorkingDirectory | tail -n 1)
  case $start_directory in -*) [ -d "${start_directory#-}" ] && start_directory=${start_directory#-} || start_directory= ;; esac
  start_words=$(unit_values ExecStart | sed 's/^-//' | split_words)
  [ -n "$is_environment_exact" ] && [ -z "$is_other_user" ] && [ "$(unit_values ExecStart | grep -c .)" -eq 1 ] || return 1
  # Further specifiers, escapes, and prefixes that change the user or the name of the program are not interpreted.
  case $start_directory in '~'* | *%*) return 1 ;; esac
  case $start_words in [@+!:]* | *%[A-Za-z]*) return 1 ;; esac
  ! unit_values Environment | grep -q '\\\|%[A-Za-z]'
}

# Checks what a traced command does not show: the unit's other settings, its other commands and the units that it needs.
check_unit_rest() {
  for file in $unit_paths; do
    if [ -n "$(other_settings "$file")" ] && has_changed "$file" other_settings; then add_untested "$file"; fi
  done
  for other in $(unit_values Requires; unit_values Requisite; unit_values BindsTo); do
    case $other in *.service | *.mount) [ "$(unit_property "$other" ActiveState)" = active ] || untested=$untested$newline$other ;; esac
  done
  for program in $(for name in ExecCondition ExecStartPre ExecStartPost; do unit_values "$name"; done | sed -En 's/^[+!]*(\/[^ ]*).*/\1/p'); do
    [ -x "$program" ] || unusable=$unusable$newline$program
  done
  opaque_text="$opaque_text
$(printf '%s\n' "$unit_settings" | grep -E '^(Exec(Condition|StartPre|StartPost)|(Condition|Assert)[A-Za-z]*)=')"
}
