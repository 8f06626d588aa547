# Writes the evidence about one ZooKeeper server to standard output as a tar archive. It changes no file.
# With the argument `volumes`, it runs in a second container that has only the server's volumes.

log_bytes_max=16777216
logs_per_folder=5
newline='
'

have() { command -v "$1" >/dev/null 2>&1; }

# Records what could not be collected.
missing() {
  problems="${problems}missing=$1$newline"
  printf 'muster collect: %s\n' "$1" >&2
}

incomplete() {
  missing "$1"
  data_state=incomplete
}

# The archive is written here, because an image may lack `tar`, and a full disk has no room for temporary files.

zeros() { [ "$1" -eq 0 ] || head -c "$1" /dev/zero; }

# header FOLDER FILE SIZE writes a ustar header. 1973 is the sum of the constant bytes.
header() {
  octal=$(printf %011o "$3")
  sum=1973
  for byte in $(printf %s "$name$1$2$octal$modified" | od -An -v -tu1); do sum=$((sum + byte)); done
  printf '%-100s0000600 0000000 0000000 %s %s %06o  0%100sustar 00%80s%-167s' \
    "$2" "$octal" "$modified" "$sum" '' '' "$name$1" | tr ' ' '\000'
}

# add_text FOLDER FILE TEXT
add_text() {
  size=$(($(printf '%s\n' "$3" | wc -c)))
  header "$1" "$2" "$size"
  printf '%s\n' "$3"
  zeros $(((512 - size % 512) % 512))
}

# add_file FOLDER PATH [BYTES] adds a file or its last bytes, and fails if it cannot read them.
add_file() {
  entry=${2##*/}
  case $entry in *[!A-Za-z0-9._-]*) entry=$(printf %s "$entry" | tr -c 'A-Za-z0-9._-' _) ;; esac
  while [ ${#entry} -gt 100 ]; do entry=${entry#?}; done
  [ -f "$2" ] && [ -r "$2" ] && size=$(ls -Lnd -- "$2" | { read -r _ _ _ _ bytes _ && echo "$bytes"; }) || return 1
  reader=head
  if [ "$size" -gt "${3:-$size}" ]; then reader=tail size=$3; fi
  [ "$size" -lt 8589934592 ] || return 1
  header "$1" "$entry" "$size"
  [ "$size" -gt 0 ] || return 0
  # A file can change while it is read, but the entry must have the announced size.
  {
    failure=$({ { "$reader" -c "$size" <"$2" || echo failed >&5; cat /dev/zero 2>/dev/null; } |
      head -c $(((size + 511) / 512 * 512)) >&6; } 5>&1)
  } 6>&1
  [ -z "$failure" ]
}

# setting NAME [FILE]
setting() {
  sed -n "s/^[[:space:]]*$1[[:space:]]*[=:[:space:]][[:space:]]*//p" "${2:-$config}" 2>/dev/null |
    sed -n '$s/[[:space:]]*$//p'
}

# absolute PATH BASE resolves `..` and symbolic links in the folders of a path.
absolute() {
  case $1 in /*) path=$1 ;; *) path=$2/$1 ;; esac
  (cd -P "${path%/*}/" 2>/dev/null && printf '%s/%s' "${PWD%/}" "${path##*/}") || printf %s "$path"
}

arguments_of() {
  if [ -d /proc/self ]; then tr '\000' '\n' <"/proc/$1/cmdline"; else ps -ww -o args= -p "$1" | tr ' ' '\n'; fi 2>/dev/null
}

server_processes() {
  if [ -d /proc/self ]; then
    grep -l 'org[.]apache[.]zookeeper[.]server[.]' /proc/[0-9]*/cmdline 2>/dev/null | cut -d/ -f3
  else
    ps -A -ww -o pid= -o args= | sed -n 's/^ *\([0-9]*\) .*org[.]apache[.]zookeeper[.]server[.].*/\1/p'
  fi
}

find_process() {
  wanted=${config:+$(absolute "$config" "$PWD")}
  for candidate in $(server_processes); do
    argument=$(arguments_of "$candidate" | sed -n -e '/^org\.apache\..*\.QuorumPeerMain$/{n;p;}' \
      -e '/^org\.apache\..*\.ZooKeeperServerMain$/{n;p;}')
    folder=$(cd -P "/proc/$candidate/cwd" 2>/dev/null && pwd)
    found=$(absolute "$argument" "$folder")
    [ -n "$argument" ] && [ "${wanted:-$found}" = "$found" ] || continue
    [ -z "$pid" ] || [ "$config" = "$found" ] || choices="${choices:-$config} $found"
    pid=$candidate config=$found directory=$folder
  done
}

# Of several files, those that list servers are preferred, and then those whose dataDir is in use.
find_configuration() {
  best=-1
  on_path=$(command -v zkServer.sh)
  in_units=$(grep -h '^ExecStart=' /etc/systemd/system/*.service 2>/dev/null | tr " '\"" '\n\n\n' |
    grep -E '^/.*/(zoo[^/]*\.cfg|zookeeper[^/]*\.properties)$')
  for file in "${ZOOCFGDIR-}/zoo.cfg" "${ZOOKEEPER_HOME-}/conf/zoo.cfg" "${KAFKA_HOME-}/config/zookeeper.properties" \
    "${on_path%/*}/../conf/zoo.cfg" conf/zoo.cfg $in_units $usual_configurations; do
    [ -f "$file" ] || continue
    found=$(absolute "$file" "$PWD")
    folder=$(setting dataDir "$found")
    score=0
    if [ -d "$folder/version-2" ]; then score=1; fi
    if grep -Eq '^(server\.|dynamicConfigFile)' "$found"; then score=$((score + 2)); fi
    if [ "$score" -gt "$best" ]; then
      best=$score config=$found choices=
    elif [ "$score" -eq "$best" ] && [ "$found" != "$config" ]; then
      choices="${choices:-$config} $found"
    fi
  done
}

property() { [ -z "$pid" ] || arguments_of "$pid" | sed -n "s/^-D$1=//p" | tail -n 1; }

# A relative folder depends on where the server was started, which only its process shows.
data_folder() {
  case $1 in /*) printf %s "$1" ;; ?*) [ -z "$directory" ] || absolute "$1" "$directory" ;; esac
}

find_supervisor() {
  if [ -z "${SSH_CONNECTION-}" ] && [ -n "${KUBERNETES_SERVICE_HOST-}" ]; then
    container=kubernetes
    namespace=$(sed -n 's/^search \([^. ]*\)\.svc.*/\1/p' /etc/resolv.conf 2>/dev/null)
  elif [ -z "${SSH_CONNECTION-}" ] && [ -e /.dockerenv ]; then
    container=docker
    container_id=$(sed -n 's|.*/containers/\([0-9a-f]\{12\}\)[0-9a-f]*/hostname .*|\1|p' /proc/self/mountinfo | head -n 1)
  fi
  [ -d /run/systemd/system ] || return 0
  if [ -n "$pid" ]; then
    unit=$(sed -n 's|.*/system\.slice/.*/|/system.slice/|; s|.*/system\.slice/\(.*\)\.service$|\1|p' "/proc/$pid/cgroup")
  else
    unit=$(systemctl list-unit-files --no-legend --type=service | sed 's/\.service.*//')
  fi
  unit=$(printf '%s\n' "$unit" | grep -Ei 'zookeeper|^zk' | grep -Eiv 'exporter|backup|@$' | sort -u)
  case $unit in *"$newline"*) unit= ;; esac
}

add_manifest() {
  case $config in
    /etc/zookeeper/*) start_script=/usr/share/zookeeper/bin/zkServer.sh ;;
    *.properties) start_script=$home/bin/zookeeper-server-start.sh ;;
    *) start_script=$home/bin/zkServer.sh ;;
  esac
  [ -x "$start_script" ] || start_script=
  owned=$data_dir
  if [ -n "$pid" ] && [ -d /proc/self ]; then owned=/proc/$pid; fi
  add_text '' manifest.txt "# muster collect
name=$name
host=$(uname -n)
time=$(date +%Y-%m-%dT%H:%M:%S%z)
config=$config
dataDir=$data_dir
dataLogDir=$data_log_dir
startScript=$start_script
user=$(ls -Lld -- "$owned" 2>/dev/null | { read -r _ _ owner _ && echo "$owner"; })
sudo=${SUDO_USER:+yes}
unit=$unit
container=$container
containerId=$container_id
namespace=$namespace
pid=$pid
maxBuffer=$(property jute.maxbuffer)"
}

# Removes comments, and the values of settings whose names suggest a secret, with their continuation lines.
add_configuration() {
  [ -f "$1" ] && [ -r "$1" ] || { missing "Cannot read the configuration${1:+ $1}. Name it with --config."; return; }
  secret='[Pp][Aa][Ss][Ss]|[Pp][Ww]|[Ss][Ee][Cc][Rr][Ee][Tt]|[Dd]igest[[:space:]=:]|[Tt]oken|[Cc]redential|jaas|[Kk]ey[[:space:]=:]'
  add_text /conf "$2" "$(tr -d '\r' <"$1" | sed -E -e 's/^[[:space:]]*[#!].*//' -e ':join' -e '/\\$/{$!{N;bjoin' -e '};}' \
    -e "/^[[:space:]]*[^=:[:space:]]*($secret)/s/^[[:space:]]*([^=:[:space:]]*).*/\\1=[removed]/")"
}

add_logs() {
  seen=$newline count=0
  output=$(readlink "/proc/$pid/fd/1" 2>/dev/null)
  for folder in "$(property zookeeper.log.dir)" "$(property kafka.logs.dir)" "${ZOO_LOG_DIR-}" \
    "${home:+$home/logs}" "$home" "${home:+$home/bin}" "${config%/*}" /var/log/zookeeper /var/log/kafka; do
    # These two may belong to another installation.
    case $count:$folder in [1-9]*:/var/log/zookeeper | [1-9]*:/var/log/kafka) continue ;; esac
    folder=$(data_folder "$folder")
    [ -d "$folder" ] || continue
    for file in $(ls -t "$folder" | grep -E '^zookeeper[^ ]*\.(log|out)([.-][0-9._-]*)?$' |
      grep -Ev -- '-gc\.|audit|-cli-' | head -n "$logs_per_folder"); do
      add_log "$(absolute "$folder/$file" /)"
    done
  done
  if [ -n "$pid" ] && [ -f "$output" ]; then add_log "$output"; fi
  if [ -n "$unit" ] && journal=$(journalctl -q -u "$unit" -o short-iso -n 20000) && [ -n "$journal" ]; then
    add_text /logs journal.log "$journal"
  elif [ "$count" -eq 0 ]; then
    missing 'No log file was found. For a container, save the output of `docker logs` or `kubectl logs` beside the archive.'
  fi
}

add_log() {
  case $seen in *"$newline$1$newline"*) return ;; esac
  seen=$seen$1$newline count=$((count + 1))
  add_file /logs "$1" "$log_bytes_max" || missing "Cannot read $1."
}

# A second container sees neither the first one's own file system nor its emptyDir volumes.
is_shared_volume() {
  mount=$1
  until [ -z "$mount" ] || grep -qF " $mount " /proc/self/mountinfo; do mount=${mount%/*}; done
  [ -n "$mount" ] && ! grep -F " $mount " /proc/self/mountinfo | grep -q 'empty-dir\| - tmpfs '
}

# add_data FOLDER PATH. The logs are listed after the snapshots have been read, so they reach at least as far.
add_data() {
  [ -n "$2" ] || { incomplete 'A data folder is unknown. Name it with --data-dir or --data-log-dir.'; return; }
  [ "$mode" != volumes ] || is_shared_volume "$2" || { incomplete "$2 is not on a persistent volume."; return; }
  existing=$2/version-2
  until [ -e "${existing:-/}" ] || [ -L "$existing" ]; do existing=${existing%/*}; done
  [ -r "${existing:-/}" ] && [ -x "${existing:-/}" ] ||
    { incomplete "Cannot read $existing. Run the script as the owner or with sudo."; return; }
  for pattern in '*Epoch*' 'snapshot.*' 'log.*'; do
    for file in "$2"/version-2/$pattern; do
      [ -e "$file" ] || [ -L "$file" ] || continue
      add_file "$1/version-2" "$file" || incomplete "Cannot read $file. Run the script as the owner or with sudo."
    done
  done
}

# ask HOST PORT
ask() {
  limit=
  if timeout 5 true 2>/dev/null; then limit='timeout 10'; fi
  if have bash; then
    $limit bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf srvr >&3 && while read -r -t 5 line; do echo "$line"; done <&3' "$1" "$2"
  elif have nc; then
    echo srvr | $limit nc -w 5 "$1" "$2"
  elif have busybox; then
    echo srvr | $limit busybox nc -w 5 "$1" "$2"
  elif have curl; then
    echo srvr | curl -s -m 5 --noproxy '*' "telnet://$1:$2"
  fi 2>/dev/null
}

add_status() {
  id=$(tr -cd 0-9 2>/dev/null <"$data_dir/myid")
  address=$(setting "server\\.$id" "${dynamic:-$config}" | sed -n 's/^[^;]*;\([^;]*\).*/\1/p')
  port=$(setting clientPort) host=$(setting clientPortAddress)
  case $address in *:*) host=${host:-$(printf %s "${address%:*}" | tr -d '[]')} ;; esac
  case $host in '' | 0.0.0.0 | ::) host=localhost ;; esac
  port=${port:-${address##*:}}
  if [ -n "$port" ] && [ "$mode" != volumes ]; then status=$(ask "$host" "$port"); fi
  case $status in
    *'Mode: '* | *'not currently serving'*) add_text '' srvr.txt "==> $name <==$newline$status" ;;
    *) [ -z "$pid" ] || missing 'The server did not answer srvr. That needs a port without TLS, and bash, nc or curl.' ;;
  esac
}

add_entries() {
  add_manifest
  add_configuration "$config" zoo.cfg
  [ -z "$dynamic" ] || add_configuration "$dynamic" zoo.cfg.dynamic
  [ ! -e "$data_dir/myid" ] || add_file /data "$data_dir/myid" || incomplete "Cannot read $data_dir/myid."
  set -- "$data_dir"
  [ "$data_log_dir" = "$data_dir" ] || set -- "$data_dir" "$data_log_dir"
  if [ -n "$data_dir" ]; then
    add_text '' listing.txt "$(for folder; do ls -ld "$folder" && ls -la "$folder/version-2/"; done 2>/dev/null)"
    add_text '' df.txt "$(df -Pk "$@" 2>/dev/null)"
  fi
  if [ -n "$with_data" ]; then
    add_data /data "$data_dir"
    [ "$data_log_dir" = "$data_dir" ] || add_data /datalog "$data_log_dir"
  fi
  add_logs
  add_status
  process=stopped
  if [ -n "$pid$status" ]; then process=running; elif [ -z "$config$mode" ]; then process=; fi
  # This entry is the last, so it also shows that the archive is whole.
  add_text '' result.txt "# muster collect
process=$process
data=${with_data:+$data_state}
$problems"
  zeros 1024 && [ "$data_state" = complete ] && [ -n "$config$data_dir" ]
}

main() {
  export LC_ALL=C
  unset CDPATH
  mode=${1-} data_state=complete modified=$(printf %011o "$(date +%s)")
  pid= directory= choices= problems= status= unit= container= container_id= namespace=
  if [ -t 1 ]; then
    echo 'muster collect: Redirect the output to a file, and do not use the option -t of ssh, docker or kubectl.' >&2
    return 2
  fi
  find_process
  [ -n "$config" ] || find_configuration
  if [ -n "$choices" ]; then
    echo "muster collect: This host has several servers. Choose one with --config: $choices" >&2
    return 2
  fi
  config=${config:+$(absolute "$config" "$PWD")}
  home=${config%/*/*}
  name=$(printf %s "${name:-$(uname -n)}" | tr -c 'A-Za-z0-9._-' _ | cut -c 1-100)
  dynamic=$(setting dynamicConfigFile)
  dynamic=${dynamic:+$(absolute "$dynamic" "${directory:-$home}")}
  data_dir=${data_dir:-$(data_folder "$(setting dataDir)")}
  data_log_dir=${data_log_dir:-$(setting dataLogDir)}
  data_log_dir=$(data_folder "${data_log_dir:-$data_dir}")
  data_dir=${data_dir%/} data_log_dir=${data_log_dir%/}
  find_supervisor
  compress=cat
  if have gzip; then compress='gzip -1'; fi
  { failed=$({ { add_entries || echo entries >&4; } | $compress >&3 || echo output >&4; } 4>&1); } 3>&1
  [ -z "$failed" ]
}

# The shell reads this script from standard input, which no command may consume.
main "$@" </dev/null
