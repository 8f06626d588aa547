# Finds the server's process, configuration and data folders.

arguments_of() {
  if [ -d /proc/self ]; then tr '\000' '\n' <"/proc/$1/cmdline"; else ps -ww -o args= -p "$1" | tr ' ' '\n'; fi 2>/dev/null
}

# Reading the arguments of a hung process can block, but reading its name cannot. The word `hidden` stands for such a JVM.
server_processes() {
  package='org[.]apache[.]zookeeper[.]server[.]'
  if [ ! -d /proc/self ]; then
    ps -A -ww -o pid= -o args= | sed -n "s/^ *\([0-9]*\) .*$package.*/\1/p"
    return
  fi
  {
    bounded 5 'process list' grep -l "$package" /proc/[0-9]*/cmdline
    [ $? -ne 124 ] || for file in $(grep -lx java /proc/[0-9]*/comm 2>/dev/null); do
      candidate=${file#/proc/}
      bounded 2 "process ${candidate%/*}" grep -l "$package" "${file%/*}/cmdline"
      [ $? -ne 124 ] || echo hidden
    done
  } | cut -d/ -f3
}

# match_processes TEST takes the process that passes the test, which sees its configuration as `found`.
match_processes() {
  for candidate in $candidates; do
    argument=$(main='org[.]apache[.][a-z.]*(QuorumPeer|ZooKeeperServer)Main' && config_of "$candidate" 2>/dev/null)
    case $argument in '' | */muster-trial.*) continue ;; esac
    folder=$(readlink "/proc/$candidate/cwd" 2>/dev/null)
    case $folder in *' (deleted)') folder= ;; esac
    found=$(absolute "$argument" "$folder")
    if ! answers "$found"; then [ -n "$wanted" ] || hidden_process=yes; continue; fi
    "$1" || continue
    [ -z "$pid" ] || [ "$config" = "$found" ] || choices="${choices:-$config} $found"
    # A wrapper, such as sudo, has the same arguments as its JVM.
    [ -z "$pid" ] || [ "$(program_of "$candidate")" = java ] || continue
    pid=$candidate config=$found directory=$folder start_config=$argument
  done
}

program_of() { read -r program <"/proc/$1/comm" && printf %s "$program"; } 2>/dev/null

has_wanted_config() { [ "${wanted:-$found}" = "$found" ] || [ "$wanted" -ef "$found" ]; }

has_wanted_data() {
  used=$(setting dataDir "$found")
  [ -n "$used" ] || { [ -z "$wanted" ] || ls -ln "/proc/$candidate/fd/" 2>/dev/null | grep -qF " $wanted_data/version-2/"; return; }
  used=$(absolute "$used" "$folder")
  [ "$used" = "$wanted_data" ] || { answers "$used" "$wanted_data" && [ "$used" -ef "$wanted_data" ]; }
}

# A supervisor may write the configuration to a new folder at each start, so the data folder identifies the server too.
find_process() {
  candidates=$(server_processes) wanted=${config:-$seen_config} start_config= wanted_data=${has_source:+$data_dir}
  case $candidates in *hidden*) hidden_process=yes candidates=$(printf '%s\n' "$candidates" | grep -v hidden) ;; esac
  wanted=${wanted:+$(absolute "$wanted" "$PWD")}
  if [ -n "$wanted" ] || [ -z "$wanted_data" ]; then match_processes has_wanted_config; fi
  [ -z "$pid" ] && [ -n "$candidates" ] || return 0
  : "${wanted_data:=${seen_data:-$(setting dataDir "$wanted")}}"
  case $wanted_data in /*) match_processes has_wanted_data ;; esac
}

# The patterns lead into folders such as /home, where any entry can be a silent mount.
usual_configuration_files() {
  set -f
  for pattern in $usual_configurations; do
    set +f
    existing_files "${pattern#/}" ''
  done
}

# existing_files PATTERN FOLDER expands a relative pattern one part at a time.
existing_files() {
  for entry in "$2"/${1%%/*}; do
    answers "$entry" && [ -e "$entry" ] || continue
    case $1 in */*) existing_files "${1#*/}" "$entry" ;; *) printf '%s\n' "$entry" ;; esac
  done
}

# Of several files, those that list servers are preferred, then those whose dataDir is in use, and then a peer's path.
# A link that selects one of several releases is preferred to the folders of those releases.
find_configuration() {
  if [ -f "$seen_start_config" ]; then config=$seen_start_config && return; fi
  if [ -f "$seen_config" ] || [ "${seen_config:+$mode}" = volumes ]; then config=$seen_config && return; fi
  best=-1 folders_from=search
  on_path=$(command -v zkServer.sh)
  in_units=$(unit_files | while read -r file; do grep -h '^ExecStart=' "$file"; done 2>/dev/null | tr "= '\"" '\n\n\n\n' |
    sed 's|/bin/zkServer\.sh$|/conf/zoo.cfg|' | grep -E '^/.*/(zoo[^/]*\.cfg|zookeeper[^/]*\.properties)$')
  for file in "$peer_start_config" "$peer_config" "${ZOOCFGDIR-}/zoo.cfg" "${ZOOKEEPER_HOME-}/conf/zoo.cfg" "${KAFKA_HOME-}/config/zookeeper.properties" \
    "${on_path%/*}/../conf/zoo.cfg" conf/zoo.cfg $in_units $(usual_configuration_files); do
    answers "$file" && [ -f "$file" ] || continue
    found=$(absolute "$file" "$PWD")
    folder=$(setting dataDir "$found")
    answers "$folder" "$data_dir" || folder=
    [ -z "${has_source:+$data_dir}" ] || [ "$folder" -ef "$data_dir" ] || continue
    score=0
    if [ "$file" = "$peer_config" ]; then score=1; fi
    if [ -L "${file%/*/*}" ]; then score=$((score + 2)); fi
    if [ -d "$folder/version-2" ]; then score=$((score + 4)); fi
    if grep -Eqs '^(server\.|dynamicConfigFile)' "$found"; then score=$((score + 8)); fi
    if [ "$score" -gt "$best" ]; then
      best=$score config=$file best_folder=$folder choices=
    elif [ "$score" -eq "$best" ] && [ ! "$found" -ef "$config" ]; then
      # Generated files with one data folder are versions of one configuration.
      case $folder:$mode$found in
        "$best_folder":volumes/* | "$best_folder":/run/*) [ "$config" -nt "$found" ] || config=$found ;;
        *) choices="${choices:-$config} $found" ;;
      esac
    fi
  done
}

# logical PATH BASE removes `.` and `NAME/..` from a path, and keeps its links.
logical() {
  case $1 in /*) path=$1 ;; *) path=$2/$1 ;; esac
  case $path in */.* | *//*) ;; *) printf %s "$path" && return ;; esac
  short=$(printf '%s\n' "$path" | sed -E ':a
s#/\.?/#/#; ta
s#/[^/]*[^/.][^/]*/\.\./#/#; ta')
  if ! answers "$path" || [ "$short" -ef "$path" ] || [ ! -e "$path" ]; then printf %s "$short"; else printf %s "$path"; fi
}

process_variable() { last_value "$process_environment" "$1="; }

# An upgrade switches a link such as /opt/zookeeper, so a start must use the path with that link and not its target.
find_start_path() {
  start_folder=$directory process_arguments= process_environment=
  if [ -n "$pid" ]; then
    process_arguments=$(arguments_of "$pid")
    process_environment=$(as_owner cat "/proc/$pid/environ" | tr '\000' '\n')
    shell_folder=$(process_variable PWD)
    # A server is often started from a home folder, which its next start does not need.
    answers "$directory" "$shell_folder" || shell_folder= start_folder=
    if [ -d "$shell_folder" ] && [ "$(physical "$shell_folder")" != "$shell_folder" ]; then start_folder=$shell_folder; fi
    start_config=$(logical "$start_config" "$start_folder")
    [ ! -f "$start_config" ] || config=$start_config
  else
    start_folder=$seen_start_folder start_config=${config:+$(logical "$config" "$PWD")}
    [ ! "$seen_start_config" -ef "$config" ] || start_config=$seen_start_config
  fi
  config=${config:+$(absolute "$config" "$PWD")}
}

# The start scripts put their own folder on the class path, as in /opt/zookeeper/bin/../lib/zookeeper.jar.
find_inner_script() {
  inner_script=
  [ -n "$pid" ] || return 0
  folder=$({ arguments_of "$pid" | sed -En '/^-(cp|classpath)$/{n;p;}' && process_variable CLASSPATH; } |
    tr : '\n' | sed -n 's|bin/\.\./.*|bin|p' | head -n 1)
  answers "$folder" || return 0
  for file in zkServer.sh zookeeper-server-start.sh; do
    if [ -n "$folder" ] && [ -e "$(logical "$folder/$file" "$start_folder")" ]; then inner_script=$(logical "$folder/$file" "$start_folder"); fi
  done
}

script_beside() {
  case $1 in
    /etc/zookeeper/*) echo /usr/share/zookeeper/bin/zkServer.sh ;;
    *.properties) echo "${1%/*/*}/bin/zookeeper-server-start.sh" ;;
    *) echo "${1%/*/*}/bin/zkServer.sh" ;;
  esac
}

# `expected_script` is also set if the script has been removed since it started this process.
find_installation() {
  home=${config%/*/*} start_script=$(script_beside "$start_config")
  answers "$start_script" "$seen_start_script" || { start_script= inner_script= expected_script= && return; }
  [ -d "${start_script%/*}" ] || start_script=$(script_beside "$config")
  find_inner_script
  if [ -x "$start_script" ] && [ -x "${inner_script:-$seen_start_script}" ]; then start_script=${inner_script:-$seen_start_script}; fi
  expected_script=$start_script
  if [ -x "$start_script" ]; then
    # A package has its jars elsewhere, but its script sets this property too.
    [ -z "$(property zookeeper.log.dir)" ] || : "${inner_script:=$start_script}"
    return
  fi
  start_script=
  [ -e "${expected_script%/*}/zkEnv.sh" ] && grep -qsx "$pid" "$data_dir/zookeeper_server.pid" || expected_script=
}

# last_value LINES PREFIX prints the rest of the last line with that prefix. It is called often, so it starts no process.
last_value() {
  found_value=$newline$1
  case $found_value in *"$newline$2"*) found_value=${found_value##*"$newline$2"} && printf '%s\n' "${found_value%%"$newline"*}" ;; esac
}

property() { last_value "$process_arguments" "-D$1="; }

# A relative folder depends on where the server was started, which only its process shows.
data_folder() {
  case $1 in /*) printf %s "$1" ;; ?*) [ -z "$directory" ] || absolute "$1" "$directory" ;; esac
}

# A JVM in the C locale replaces each other character of a file name with a question mark.
configured_folder() {
  folder=$(data_folder "$1")
  [ -e "$folder" ] || {
    ascii=$(printf %s "$folder" | tr -d '\200-\277' | tr -c ' -~' '?')
    [ ! -d "$ascii" ] || folder=$ascii
  }
  printf %s "${folder%/}"
}

# An image generates its configuration at each start. A second container may lack the server's variables, so the
# image's defaults apply only beside a variable that the image does not set itself.
find_image_folders() {
  if [ -d /etc/confluent/docker ]; then
    configured_data=$confluent_data configured_logs=$confluent_logs
  elif [ -n "${STRIMZI_VERSION-}${STRIMZI_HOME-}" ]; then
    configured_data=$strimzi_data configured_logs=$strimzi_data
  elif export -p | grep -Eq 'data(Log)?Dir|ZOO_DATA_LOG_DIR_FILE'; then
    return
  elif [ "${BITNAMI_APP_NAME-}" = zookeeper ] || [ -d /opt/bitnami/zookeeper ]; then
    configured_data=${ZOO_DATA_DIR:-$bitnami_data} configured_logs=${ZOO_DATA_LOG_DIR-}
    # This image does not start without one of the two.
    case ${ALLOW_ANONYMOUS_LOGIN-}${ZOO_ENABLE_AUTH-} in *yes* | *true* | *1*) : "${configured_logs:=$configured_data}" ;; esac
  elif [ "$mode" != volumes ] || [ -n "$volumes${ZOO_MY_ID-}${ZOO_SERVERS-}${KUBERNETES_SERVICE_HOST-}" ]; then
    configured_data=${ZOO_DATA_DIR-} configured_logs=${ZOO_DATA_LOG_DIR-}
  else
    : "${data_dir:=${ZOO_DATA_DIR-}}" "${data_log_dir:=${ZOO_DATA_LOG_DIR-}}"
  fi
}

# chosen_folder OPTION CONFIGURED. The option may name the folder version-2, or the configured one by another path.
chosen_folder() {
  folder=${1%"${1##*[!/]}"}
  [ "$folder" = "$2" ] || [ -d "$folder/version-2" ] || folder=${folder%/version-2}
  if [ -z "$folder" ] || [ "$folder" -ef "$2" ]; then folder=$2; fi
  printf %s "$folder"
}

is_on_volume() {
  printf '%s\n' "$volumes" | (while read -r volume; do case $1/ in "${volume%/}"/*) exit ;; esac; done; exit 1)
}

# folders_with PATTERN prints the folders on the volumes whose version-2 has such a file.
folders_with() {
  printf '%s\n' "$volumes" | while read -r volume; do
    for folder in "$volume" "$volume"/* "$volume"/*/* "$volume"/*/*/*; do
      for file in "$folder"/version-2/$1; do [ ! -f "$file" ] || printf '%s\n' "$folder"; break; done
    done
  done | sort -u
}

# use_folders EVIDENCE DATA LOGS. A configuration with another dataDir is only the image's sample.
use_folders() {
  if [ -n "$data_setting" ] && [ "$2" != "$configured_data" ]; then is_sample=yes config=$seen_config plain_settings=$newline; fi
  folders_from=$1 configured_data=$2 configured_logs=$3 data_setting= log_setting=
}

# A second container has the files and variables of the image, which the server's command may replace at each start.
find_volume_folders() {
  if [ -n "$data_dir" ]; then
    use_folders source "$([ ! -d "$data_dir/version-2" ] || printf %s "$data_dir")" "$([ ! -d "$data_log_dir/version-2" ] || printf %s "$data_log_dir")"
    return
  fi
  [ -z "$seen_data" ] || { use_folders earlier "$seen_data" "$seen_logs"; return; }
  with_snapshots=$(folders_with 'snapshot.*') with_logs=$(folders_with 'log.*')
  if [ -n "$data_setting" ] && is_on_volume "$configured_data" && has_found_files "$configured_data" "$configured_logs"; then
    folders_from=configuration
  elif [ -n "$peer_data" ] && has_found_files "$peer_data" "$peer_logs"; then
    use_folders peer "$peer_data" "$peer_logs"
  elif [ -d "$with_snapshots" ] && [ -d "$with_logs" ]; then
    use_folders volumes "$with_snapshots" "$with_logs"
  elif ! is_on_volume "$configured_data" || [ "${with_snapshots:-$configured_data}" != "$configured_data" ] ||
    [ "${with_logs:-$configured_logs}" != "$configured_logs" ]; then
    use_folders '' '' ''
  fi
}

# has_found_files DATA LOGS fails if the volumes have their snapshots or their logs only in other folders.
has_found_files() {
  printf '%s\n' "${with_snapshots:-$1}" | grep -qxF -e "$1" -e "$2" && printf '%s\n' "${with_logs:-$2}" | grep -qxF -e "$1" -e "$2"
}

find_folders() {
  configured_data= configured_logs= data_setting= log_setting=
  # Until their entry points have run, the images of Confluent and Strimzi have the sample configuration of Kafka.
  if [ "$mode$config_text" = volumes ] && [ -d /etc/confluent/docker ]; then is_sample=yes
  elif [ "$mode$config_text" = volumes ] && [ -n "${STRIMZI_VERSION-}" ]; then is_sample=yes config=/tmp/zookeeper.properties plain_settings=$newline
  else data_setting=$(setting dataDir); fi
  if [ -n "$data_setting" ]; then
    log_setting=$(setting dataLogDir)
    configured_data=$data_setting configured_logs=${log_setting:-$data_setting}
  else
    folders_from=image
    find_image_folders
  fi
  for folder in "$data_dir" "$data_log_dir" "$(data_folder "$configured_data")" "$(data_folder "$configured_logs")"; do
    answers "${folder:+$folder/version-2}" || { silent_folder=$folder data_dir= data_log_dir= && return; }
  done
  configured_data=$(configured_folder "$configured_data") configured_logs=$(configured_folder "$configured_logs")
  if [ -n "$volumes" ] && [ -z "${config_text:+$configured_data}" ]; then find_volume_folders; fi
  data_dir=$(chosen_folder "$data_dir" "$configured_data")
  if [ -n "$data_setting" ] && [ -z "$log_setting" ]; then : "${data_log_dir:=$data_dir}"; fi
  data_log_dir=$(chosen_folder "$data_log_dir" "$configured_logs")
  # ZooKeeper refuses to start with transaction logs in dataDir if dataLogDir is another folder.
  set -- "$data_dir"/version-2/log.*
  if [ -z "$data_log_dir$log_setting" ] && [ -f "$1" ]; then data_log_dir=$data_dir; fi
}

# location_of PATH PROCESS prints the device, and the path on it, that this process finds there.
location_of() {
  mount_of "$1" "$2" | { read -r _ _ device root point _ && real=$(physical "$1") && printf %s "$device${root%/}${real#"${point%/}"}"; }
}

# A process in a container, or with a private mount, has other files under the same paths.
find_other_mount() {
  for path in "${data_dir:-$config}" "$data_log_dir"; do
    [ -n "$path" ] && [ ! "/proc/$pid/root$path" -ef "$path" ] || continue
    theirs=$(location_of "$path" "$pid") && [ "$theirs" != "$(location_of "$path" self)" ] && other_mount=$path
  done
}

link_target() { [ ! -L "$1/version-2" ] || (cd -P "$1/version-2" 2>/dev/null && pwd); }
