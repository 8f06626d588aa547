# ---- The configuration of this server -------------------------------------------------------------------------------

# zkr_setting NAME [FILE]
zkr_setting() {
  sed -n "s/^[[:space:]]*$1[[:space:]]*[=:][[:space:]]*\(.*[^[:space:]]\).*/\1/p" "${2:-$conf}" | tail -n 1
}

# Reads a server list, and prints "ID ROLE HOST QUORUM_ADDRESS CLIENT_HOST CLIENT_PORT" for each line, with "-" for a
# part that it lacks.
zkr_parse_list() {
  tr -d ' \t\r[]' | awk -F '[=;]' '/^server\.[0-9]+=/ {
    role = $2 ~ /:observer/ ? "observer" : "voter"
    quorum = $2; sub(/:(participant|observer)/, "", quorum)
    host = quorum; sub(/\|.*/, "", host); sub(/:[0-9]+:[0-9]+$/, "", host)
    port = $3; sub(/.*:/, "", port)
    client = $3; sub(/:?[0-9]+$/, "", client)
    print substr($1, 8), role, host, quorum, (client ~ /^[0.:]*$/ ? "-" : client), (port == "" ? "-" : port)
  }' | sort -n
}

# Prints the ids of the voters among such lines.
zkr_voters_in() { zkr_print "$1" | awk '$2 == "voter" { printf "%s%s", (count++ ? " " : ""), $1 }'; }

# zkr_listed ID FIELD: prints one field of a server's line, unless it is "-".
zkr_listed() { zkr_print "$servers" | awk -v id="$1" -v field="$2" '$1 == id && $field != "-" { print $field }'; }

# Prints a path from the configuration as the server resolves it.
zkr_path_setting() {
  path=$(zkr_setting "$1")
  if [ -n "$path" ] && [ -n "$pid" ]; then zkr_path_in "$pid" "$path"; else zkr_print "$path"; fi
}

zkr_read_configuration() {
  [ -f "$conf" ] || zkr_fail "The configuration file $conf was not found. Set CONF to its path."
  [ -r "$conf" ] || zkr_fail "$conf cannot be read. Use a root shell."
  data=$(zkr_path_setting dataDir)
  [ -n "$data" ] || zkr_fail "$conf has no dataDir. Set CONF to the server's configuration file."
  logs=$(zkr_path_setting dataLogDir)
  logs=${logs:-$data}
  list=$(zkr_path_setting dynamicConfigFile)
  list=${list:-$conf}
  [ -r "$list" ] || zkr_fail "The server list $list cannot be read."
  servers=$(zkr_parse_list <"$list")
  voters=$(zkr_print "$servers" | grep -c ' voter ')
  majority=$((voters / 2 + 1))
  id=$(sed -n '1s/^[[:space:]]*\([0-9][0-9]*\)[[:space:]]*$/\1/p' "$data/myid" 2>/dev/null)
  if [ "$voters" -le 1 ]; then id=${id:-1}; fi
  port=${PORT:-$(zkr_listed "$id" 6)}
  port=${port:-$(zkr_setting clientPort)}
  address=${HOST:-$(zkr_listed "$id" 5)}
  address=${address:-$(zkr_setting clientPortAddress | tr -d '[]')}
  case $address in '' | 0.0.0.0 | ::) address=127.0.0.1 ;; esac
}

zkr_real_path() (
  if cd -P "$(dirname "$1")" >/dev/null 2>&1; then zkr_print "${PWD%/}/${1##*/}"; else zkr_print "$1"; fi
)

zkr_usual_files() {
  zkr_print /etc/zookeeper/conf/zoo.cfg /etc/zookeeper/zoo.cfg /opt/zookeeper/conf/zoo.cfg /conf/zoo.cfg \
    /opt/kafka/config/zookeeper.properties /etc/kafka/zookeeper.properties
}

# Prints the installation of conf, such as /opt/kafka, if that file is in one of the usual places.
zkr_usual_home() {
  zkr_usual_files | while read -r file; do
    if [ "$file" -ef "$conf" ]; then echo "$file" | cut -d / -f 1-3 && break; fi
  done
}

# zkr_use_of FILE: prints "ensemble" if it lists servers, and "data" if it has logs. A package's own file has neither.
zkr_use_of() (
  conf=$1 pid=
  zkr_read_configuration
  if [ "$voters" -gt 1 ]; then echo ensemble; elif [ -n "$(zkr_logs_from 0x0)" ]; then echo data; fi
) 2>/dev/null

# Reads paths, and prints each existing file once.
zkr_distinct_files() { while read -r file; do if [ -f "$file" ]; then zkr_real_path "$file"; fi; done | sort -u; }

# Sets conf without CONF. A host can have several servers, or an installation that nobody uses.
zkr_choose_configuration() {
  conf=$(zkr_file_of "${pid:-none}")
  if [ -f "$conf" ]; then return; fi
  observed=$({
    zkr_print "$processes" | while read -r process file; do
      if [ "$(zkr_root_of "$process")$(zkr_real_path "$file")" -ef "$file" ]; then zkr_print "$file"; fi
    done
    zkr_remembered_configurations
  } | zkr_distinct_files)
  conf=$observed
  if [ "$(zkr_use_of "$observed")" != ensemble ]; then
    conf=$({
      zkr_print "$observed"
      zkr_usual_files | while read -r file; do if [ -n "$(zkr_use_of "$file")" ]; then echo "$file"; fi; done
    } | zkr_distinct_files)
    [ -n "$conf" ] || zkr_fail 'No process or file shows which configuration this server uses. Set CONF to its path.'
    [ -f "$conf" ] || zkr_fail "This host has several configurations. Set CONF to one of: $(zkr_print "$conf" | tr '\n' ' ')"
    # A package starts a single server when it is installed, so such a process is not yet the one that is meant.
    if [ -z "$observed" ] || [ "$(zkr_usual_home)" = /etc/zookeeper ]; then
      zkr_is_started_with_configuration ||
        zkr_fail "Nothing shows that the server starts with $conf. Set CONF to its configuration file."
    fi
  fi
}

# Prints the class path of ZooKeeper's tools. Any user can start a process that names a folder, and the tools run as
# root, so the jars of an installation count only if CONF, a usual place or the owner of the file vouches for it.
zkr_find_jars() {
  home=${conf%/*/*}
  if [ -n "$CONF" ] || [ -O "$conf" ] || [ -n "$(zkr_usual_home)" ]; then
    for file in "$home"/lib/zookeeper-*.jar "$home"/libs/zookeeper-*.jar "$home"/zookeeper-*.jar; do
      if [ -f "$file" ]; then zkr_print "$home/*:$home/lib/*:$home/libs/*" && return; fi
    done
  fi
  echo /usr/share/java/zookeeper.jar
}

# Sets the settings and the process of this server.
zkr_find_server() {
  copies=${COPY:-/var/tmp} conf=${CONF:-}
  zkr_list_processes
  [ -n "$conf" ] || zkr_choose_configuration
  conf=$(zkr_real_path "$conf")
  notes=zk-notes-$(zkr_print "$conf" | cksum | cut -d ' ' -f 1)
  jars=${JARS:-$(zkr_find_jars)}
  data=$(zkr_setting dataDir 2>/dev/null)
  # A relative folder is known only to a shell in the server's own folder.
  case $data:$conf in /* | *:"$(pwd -P)"/*) is_located=1 ;; *) is_located='' data='' ;; esac
  zkr_select_process
  file=$(zkr_file_of "${pid:-none}")
  if [ -n "$pid" ] && [ -z "$CONF" ]; then zkr_remember_configuration; fi
  if [ -f "$file" ] && [ "$(zkr_root_of "$pid")$(zkr_real_path "$file")" -ef "$file" ]; then conf=$(zkr_real_path "$file"); fi
  zkr_read_configuration
  [ -n "$port" ] || zkr_fail "$conf has no client port without TLS. Set PORT, or use muster recover."
  [ -n "$pid$is_located" ] ||
    zkr_fail "The dataDir in $conf is relative. Change to the folder from which the server starts, or make it absolute."
}

# ---- Its data folders -----------------------------------------------------------------------------------------------

# Prints the mount points that are configured above a data folder, but are not mounted.
zkr_missing_volumes() {
  [ -r /proc/mounts ] || return 0
  {
    awk '$1 !~ /^#/ && $2 ~ /^\/./ { gsub(/\\040/, " ", $2); print $2 }' "${FSTAB:-/etc/fstab}"
    sed -n 's/^Where=//p' /etc/systemd/system/*.mount
  } 2>/dev/null | while read -r point; do
    point=$(readlink -m "$point" 2>/dev/null || echo "${point%/}")
    if sed 's/^[^ ]* //; s/ .*//; s/\\040/ /g' /proc/mounts | grep -qxF "$point"; then continue; fi
    for folder in "$data" "$logs"; do
      case $(readlink -m "$folder/version-2" 2>/dev/null || echo "$folder")/ in "$point"/*) echo "$point" && break ;; esac
    done
  done
}

zkr_require_folders() {
  for folder in "$data" "$logs"; do
    [ -d "$folder" ] || zkr_fail "The data folder $folder does not exist. Check CONF and the volumes. If it is lost, create it."
    if [ ! -r "$folder" ] || { [ -e "$folder/version-2" ] && ! ls -lL "$folder/version-2/" >/dev/null; }; then
      zkr_fail "The files in $folder cannot be read. Use a root shell, and check the disk."
    fi
  done
  [ -n "$pid" ] || return 0
  folder=$(zkr_open_files | sed -n 's,/log\.[0-9a-f]*$,,p' | head -n 1)
  if [ -n "$folder" ] && [ -d "$(zkr_root_of "$pid")$folder" ] && [ ! "$(zkr_root_of "$pid")$folder" -ef "$logs/version-2" ]; then
    zkr_fail "The process writes to $folder, but $conf now names $logs. Undo that edit until the repair is complete."
  fi
}

# The files below a mount point can be an old copy, on which the server would start without an error.
zkr_require_data() {
  volume=$(zkr_missing_volumes | head -n 1)
  [ -z "$volume" ] || zkr_fail "The volume $volume is not mounted, so these files are not the server's data." \
    'Stop the server, mount the volume and begin again at step 1. If it is no longer used, remove it from /etc/fstab.'
  zkr_require_folders
  [ -n "$id" ] || zkr_fail "$data/myid is missing or has no number. Check CONF. If the file is lost, write the server's id into it."
}

zkr_require_stopped() {
  [ "$mode" = stopped ] || zkr_fail 'This server is running. If it is the one that you mean, run zk_stop first.'
}
