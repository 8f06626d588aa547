# Finds the Java command of the server's next start, and reports what is wrong with it or unknown about it.

# as_server COMMAND... runs a command with the ids of the server's process.
as_server() {
  if [ "$own_id" = "$user_id" ]; then "$@"; else chroot --userspec="$user_id:$group_id" --groups="$other_groups" / "$@"; fi
}

# These two give a command the environment in which a repair runs a start script.
plain_login() { sh -c "$as_user" "$user" "$@"; }
profile_login() { plain_login sh -c 'bash -lc '\''exec "$@" <&4'\'' bash "$@" 4<&0 </dev/null' sh "$@"; }
clean_environment() { as_server env -i PATH="$PATH" "$@"; }

# The variables can hold secrets, so they are passed through standard input.
trace_loader='while IFS= read -r line && [ "$line" != . ]; do case $line in [A-Za-z_]*=*) export "$line" 2>/dev/null ;; esac; done
  IFS= read -r -d "" _m_source; export _m_source; export -n BASH_ENV SHELLOPTS BASHOPTS POSIXLY_CORRECT
  cd "$0" 2>/dev/null || [ "$1" != unit ] || { echo "@muster failed $0: The working directory cannot be entered."; exit; }
  "$BASH" --norc -c '\''eval "$_m_source"'\'' bash "$@" 19>&1 </dev/null; echo "@muster exit $?"'

# trace_start RUNNER KIND VARIABLES DIRECTORY WORDS sets `trace`, and `outcome` to launched, failed or opaque.
trace_start() {
  trace=$(
    runner=$1 kind=$2 variables=$3 folder=$4 && set -f && IFS=$newline && set -- $5 && unset IFS
    printf '%s\n.\n%s\n' "$variables" "$trace_program" |
      "$runner" ${has_timeout:+timeout -s KILL 60} bash --norc -c "$trace_loader" "${folder:-/}" "$kind" "$@" 2>&1
  )
  case $(printf '%s\n' "$trace" | sed -En 's/^@muster (opaque|failed|end|daemon|exit [0-9]+).*/\1/p' | tr '\n' ,) in
    end,* | daemon,'exit 0',) outcome=launched ;;
    failed,* | daemon,failed,* | 'exit '[1-9]* | daemon,'exit '[1-9]*) outcome=failed ;;
    *) outcome=opaque ;;
  esac
  # Without any result, not even the trace has run.
  case $trace in *'@muster '*) ;; *) unread_inputs=$unread_inputs$newline${5%%"$newline"*} ;; esac
  # A script may refuse only because this server runs.
  [ "$outcome" != failed ] || case $(script_output) in *[Aa]lready*) outcome=opaque ;; esac
}

traced() { printf '%s\n' "$trace" | sed -n "s/^@muster $1 //p"; }

script_output() {
  traced failed | grep . ||
    printf '%s\n' "$trace" | grep -Ev '^(@muster |$|Using config|.*JMX |.* Killed )' | sed 's/^environment: line [0-9]*: //' | tail -n 2
}

# split_command ARGUMENTS sets command_flags, command_path, command_class and command_config.
split_command() {
  command_flags= command_path=$2 command_class= command_config= previous=
  while IFS= read -r word; do
    if [ -n "$command_class" ]; then command_config=${command_config:-$word}
    else case $previous:$word in
      -cp:* | -classpath:* | --class-path:*) command_path=$word ;;
      *:-cp | *:-classpath | *:--class-path | *:) ;;
      *:org.apache.zookeeper.server.*) command_class=$word ;;
      *) command_flags=$command_flags$word$newline ;;
    esac; fi
    previous=$word
  done <<END
$1
END
}

use_running_command() {
  split_command "$(java_arguments)" "$(process_variable CLASSPATH)"
  command_folder=$directory command_java=${process_arguments%%"$newline"*}
  case $command_java in
    /*) ;;
    */*) command_java=$directory/$command_java ;;
    *) command_java=$(PATH=$(process_variable PATH) && command -v "$command_java" || as_server readlink "/proc/$pid/exe") ;;
  esac
}

use_traced_command() {
  split_command "$(traced argument)" "$(traced classpath)"
  command_folder=$(traced directory) command_java=$(traced java)
}

# Prints the lines of the first list that the second lacks.
lines_not_in() {
  printf '%s\n' "$1" | while IFS= read -r line; do [ -z "$line" ] || is_listed "$line" "$2" || printf '%s\n' "$line"; done
}

# Counts the parts of the running command that the traced one lacks. The name of a log file can have the time in it.
lost_count() { lines_not_in "$running_program$newline$running_flags" "$(traced java && traced argument)" | grep -Evc "$log_flags"; }

# Muster starts a script itself, with the login profile unless the plain login gives more of the running command.
trace_script() {
  start_words=$start_script${newline}start$newline$start_config
  case $start_script in *-start.sh) start_words=$start_script$newline-daemon$newline$start_config ;; /usr/share/*) start_words=$start_script${newline}start ;; esac
  launcher=env && trace_start plain_login command '' "$start_folder" "$start_words"
  plain_trace=$trace plain_outcome=$outcome plain_count=$(lost_count)
  [ "$outcome:$plain_count" != launched:0 ] || return 0
  launcher=with_profile && trace_start profile_login command '' "$start_folder" "$start_words"
  case $plain_outcome:$outcome in
    launched:launched) [ "$plain_count" -ge "$(lost_count)" ] && return ;;
    *:launched | failed:opaque) return ;;
  esac
  launcher=env trace=$plain_trace outcome=$plain_outcome
}

traced_scripts() { traced read | sort -u | while IFS= read -r file; do logical "$file" "${start_directory:-$start_folder}" && echo; done; }

# Under an unknown supervisor, the class path shows the script that has built the command. The process has the variables
# of that supervisor, but also those that the script's own files have exported, so a changed command must not depend on them.
trace_inner_script() {
  case $inner_script in '') return ;; *-start.sh) start_words=$inner_script ;; *) start_words=$inner_script${newline}start-foreground ;; esac
  start_words=$start_words$newline$start_config
  trace_start clean_environment command "$process_environment" "$directory" "$start_words"
  scripts=$(traced_scripts)
  is_changed=$(edited_among "$scripts$newline$inner_script")
  if [ "$outcome" = launched ] && [ "$(lost_count)" -gt 0 ] && may_be_removed "${config%/*}/java.env"; then
    is_changed=$is_changed$newline${config%/*}/java.env
  fi
  if [ "$outcome" = opaque ]; then opaque_text=$opaque_text$newline$scripts$newline$inner_script && return; fi
  interpreted=$interpreted$newline$scripts
  [ -n "$is_changed" ] || [ "$outcome" = failed ] || return 0
  first=$(traced java; traced argument | sort -u)
  trace_start plain_login command '' "$directory" "$start_words"
  if [ "$outcome" = launched ] && [ "$first" = "$(traced java; traced argument | sort -u)" ]; then
    use_traced_command
  elif [ "$outcome" = failed ] && [ -z "$first" ] && [ -n "$is_changed" ]; then
    start_failure=$(script_output)
  else
    untested=$untested$newline${is_changed:-$inner_script}
  fi
}

# Sets the variables of `split_command` for the next start, and `opaque_text` to what else that start reads.
find_next_command() {
  outcome=none launcher= trace= start_words= start_directory= unit_paths= is_other_user= start_failure=
  if ! have bash; then :
  elif [ -n "$unit" ]; then
    if find_unit_start; then trace_start clean_environment unit "$start_environment" "$start_directory" "$start_words"; fi
  elif [ "$checked_start" = script ] || { [ "$checked_start:$supervisor" = host: ] && [ -n "$expected_script" ]; }; then
    start_script=${start_script:-$expected_script} && trace_script
  fi
  case $outcome in
    launched) use_traced_command; interpreted=$interpreted$newline$(traced_scripts) ;;
    failed) start_failure=$(script_output | grep . || echo "$start_words") interpreted=$interpreted$newline$(traced_scripts) ;;
    *) opaque_text=$(printf '%s\n' "$unit_paths" "$start_words" && traced_scripts && ancestor_text) interpreted= launcher=
      if have bash; then trace_inner_script; else opaque_text=$opaque_text$newline$inner_script; fi
      outcome=opaque ;;
  esac
  [ -z "$unit_paths" ] || check_unit_rest
  # Bash goes on after a syntax error in a file that it sources, but without the rest of that file's settings.
  while IFS= read -r file; do
    [ -n "$file" ] || continue
    add_edited "$file"
    ! is_listed "$file" "$(traced_scripts)" || [ ! -f "$file" ] || bash -O extglob -n "$file" || add_untested "$file"
  done <<END
$(edited_among "$interpreted")
END
  if [ "$outcome" = launched ] && [ -n "$unit" ] && [ -n "$edited" ] && ! fits_unit_type; then add_untested "${unit_paths%%"$newline"*}"; fi
  judged=$judged$newline$interpreted
}

next_property() { last_value "$command_flags" "-D$1="; }

# A path in a command is relative to its working directory.
in_command_folder() { case $1 in /*) printf %s "$1" ;; *) printf %s "$command_folder/$1" ;; esac; }

check_next_configuration() {
  next_config=$(in_command_folder "$command_config")
  if [ ! -f "$next_config" ] || ! as_server test -r "$next_config"; then
    unusable=$unusable$newline$next_config
  elif [ ! "$next_config" -ef "$config" ] || [ "$command_class" != "$running_class" ]; then
    add_untested "$next_config"
  fi
  for folder in "$data_dir" "$data_log_dir"; do
    [ ! -d "$folder" ] || as_server test -x "$folder" || unusable=$unusable$newline$folder
  done
  # With reconfiguration on, ZooKeeper moves the server lines into a file of their own, and keeps a backup.
  case $(setting reconfigEnabled):$dynamic in [Tt]rue:) as_server test -w "${config%/*}" || echo "unwritableFolder=${config%/*}" ;; esac
}

print_list() { [ -z "$2" ] || printf '%s=%s\n' "$1" "$(printf '%s\n' "$2" | grep . | sort -u | tr '\n' '\t')"; }

# Prints lines of the manifest. `print_credentials` runs in between, because it needs the next flags.
print_next_start() {
  interpreted= opaque_text=
  use_running_command
  running_program=$command_java running_flags=$command_flags running_class=$command_class running_path=$command_path
  [ -z "$checked_start" ] || find_next_command
  print_credentials
  [ -n "$checked_start" ] || return 0
  if [ -z "$start_failure" ]; then check_next_configuration && check_java_command; fi
  check_opaque_inputs <<END
$({ named_inputs "$opaque_text" && mounted_inputs; } | sort -u)
END
  check_mounts
  print_list startInputs "$(printf '%s\n' "$judged" | while IFS= read -r file; do
    if [ "$checked_start" = other ] && [ -f "$file" ] && [ "$(stat -Lc %s "$file")" -lt 1048576 ]; then echo "$file"; fi
  done)"
  printf '%s\n' "nextStart=$outcome" "launcher=$launcher" "startFailure=$(printf %s "$start_failure" | tr '\n' ' ')" \
    "nextFlags=$(printf %s "$command_flags" | without_secrets)" "inputFingerprints=$fingerprints"
}
