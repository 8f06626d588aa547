# Finds the Java command of the server's next start, and reports what is wrong with it or unknown about it.

# as_server COMMAND... runs a command with the ids of the server's process.
as_server() {
  if [ "$own_id" = "$user_id" ]; then "$@"; else chroot --userspec="$user_id:$group_id" --groups="$other_groups" / "$@"; fi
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

# Prints the lines of the first list that the second lacks.
lines_not_in() {
  printf '%s\n' "$1" | while IFS= read -r line; do [ -z "$line" ] || is_listed "$line" "$2" || printf '%s\n' "$line"; done
}

# No script is run, so every file that the start names is an input whose change cannot be judged.
find_next_command() {
  outcome=opaque launcher= start_words= unit_paths= start_failure=
  [ -z "$unit" ] || find_unit_start
  opaque_text=$(printf '%s\n' "$unit_paths" "$start_words" "$interpreted" "${inner_script:-$start_script}" && ancestor_text)
  [ -z "$unit_paths" ] || check_unit_rest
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
