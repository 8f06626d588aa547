# Finds what starts the server.

start_command='zkServer(\.sh)?"? +(--config +[^ ]+ +)?(start|"?\$)|zookeeper-server-start|QuorumPeerMain|ZooKeeperServerMain|ZOOMAIN'

systemctl() { bounded 10 'program systemctl' env systemctl "$@"; }

find_supervisor() {
  if [ -z "${SSH_CONNECTION-}" ] && [ -n "${KUBERNETES_SERVICE_HOST-}" ]; then
    container=kubernetes
    container_name=$(sed -n 's|.*/containers/\([^/ ]*\)/[^/ ]* /dev/termination-log .*|\1|p' /proc/self/mountinfo)
    namespace=$(sed -n 's/^search \([^. ]*\)\.svc.*/\1/p' /etc/resolv.conf 2>/dev/null)
  elif [ -z "${SSH_CONNECTION-}" ] && [ -e /.dockerenv ]; then
    container=docker
    container_id=$(sed -n 's|.*/containers/\([0-9a-f]\{12\}\)[0-9a-f]*/hostname .*|\1|p' /proc/self/mountinfo | head -n 1)
  fi
  [ -z "$unit$mode" ] || return 0
  if [ -n "$pid" ]; then
    [ ! -d /run/systemd/system ] || find_process_unit
    [ -n "$unit" ] || find_parent
    if grep -qsx "$pid" /var/run/zookeeper/zookeeper.pid; then find_init_script; fi
  elif [ -n "$seen_config" ]; then
    unit=$seen_unit supervisor=$seen_supervisor init_script=$seen_init_script
  else
    [ ! -d /run/systemd/system ] || find_unit
    find_supervisor_file
    [ -f "$data_dir/zookeeper_server.pid" ] || find_init_script
  fi
}

# Without systemd, Debian's package is started by its init script. That reads JAVA_OPTS, which zkServer.sh ignores.
find_init_script() {
  [ -z "$unit$supervisor" ] && [ ! -d /run/systemd/system ] && [ "$config" -ef /etc/zookeeper/conf/zoo.cfg ] || return 0
  set -- /etc/init.d/zookeeper
  if [ -x "$1" ] && grep -q /etc/zookeeper/conf/environment "$1"; then init_script=$1; fi
}

# A server that was started by hand can belong to the unit of sshd or cron.
find_process_unit() {
  unit=$(sed -n 's|.*/system\.slice/.*/|/system.slice/|; s|.*/system\.slice/\(.*\)\.service$|\1|p' "/proc/$pid/cgroup" | sort -u)
  [ -n "$unit" ] || return 0
  file=$(unit_files | grep -F -e "/$unit.service" -e "/${unit%@*}@.service" | head -n 1)
  { [ -n "$file" ] && starts_a_server "$file"; } || [ "$(systemctl show -p MainPID "$unit")" = "MainPID=$pid" ] || unit=
}

# A start script leaves the server in the background. A parent that remains may restart it, or expect to.
find_parent() {
  ! grep -qsx "$pid" "$data_dir/zookeeper_server.pid" || return 0
  parent=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status" 2>/dev/null)
  program=$(program_of "$parent")
  case $parent:$program in
    *:supervisord) supervisor=$program ;;
    : | [01]:* | *:*init | *:tini | *:containerd-shim* | *:conmon) ;;
    *:systemd) ! grep -qs '/user@.*/.*\.service$' "/proc/$pid/cgroup" || supervisor='systemd --user' ;;
    *) supervisor=${program:-unknown} ;;
  esac
}

# A start by Apache's script leaves a pid file, and an output file among the logs that `add_logs` has seen.
is_script_unused() {
  [ -z "$pid" ] && [ -d "$data_dir/version-2" ] && [ ! -f "$data_dir/zookeeper_server.pid" ] &&
    grep -qs ZOOPIDFILE "$start_script" && ! printf %s "${seen-}" | grep -q '\.out$'
}

find_supervisor_file() {
  for file in $(grep -Els "^[^#;]*($start_command|program:zookeeper])" /etc/supervisord.conf /etc/supervisord.d/* /etc/supervisor/*.conf \
    /etc/supervisor/conf.d/* /etc/service/*/run /etc/sv/*/run /etc/monit.d/* /etc/monit/conf*/* /etc/init/*.conf); do
    [ "$(relation_to "$(cat "$file")")" -eq 0 ] || supervisor=$file
  done
}

# The files are read, because `systemctl list-unit-files` can time out on an overloaded host.
unit_files() {
  for folder in /etc/systemd/system /run/systemd/system /run/systemd/generator.late /lib/systemd/system /usr/lib/systemd/system; do
    [ -d "$folder" ] || continue
    grep -Eil 'zookeeper|zkServer' "$folder"/*.service
    ls -d "$folder"/*[Zz]oo[Kk]eeper*.service "$folder"/zk*.service
  done 2>/dev/null | grep -Eiv 'exporter|backup|purge|cleanup' | sort -u
}

words_of() { printf '%s\n' "$1" | tr "=:;'\" \t" '\n\n\n\n\n\n\n' | sed -n 's|^[-@+]*\(/[^*?$%]*\)$|\1|p'; }

# unit_text FILE prints the start command and the variables of a unit, and the wrappers and files that they name.
unit_text() {
  text=$(for unit_part in "$1" "/etc/systemd/system/${1##*/}.d"/*.conf; do logical_lines "$unit_part"; done |
    grep -E '^(ExecStart|Environment|EnvironmentFile|WorkingDirectory)=')
  printf '%s\n' "$text"
  for word in $(words_of "$text"); do
    case $word in */zkServer.sh | */zookeeper-server-start* | */java | *.jar | *.cfg | *.properties | *.log | *.out) continue ;; esac
    ! answers "$word" || [ ! -f "$word" ] || head -c 65536 "$word" | grep -Iv '^[[:space:]]*#'
  done
} 2>/dev/null

# A package's init script builds its command from variables.
is_package_script() { case $1 in *ExecStart=/etc/*init.d/zookeeper\ * | *ExecStart=/etc/*init.d/zookeeper-server\ *) ;; *) return 1 ;; esac; }

starts_a_server() { text=$(unit_text "$1"); is_package_script "$text" || printf '%s\n' "$text" | grep -Eq "$start_command"; }

# relation_to TEXT prints 3 if it names this configuration, 2 for this installation, 0 for another one, and otherwise 1.
relation_to() {
  of_config= of_home=
  if is_package_script "$1"; then case $config in /etc/zookeeper/*) of_home=2 ;; *) of_home=0 ;; esac; fi
  for word in $(words_of "$1"); do
    answers "$word" || continue
    if [ "$word" -ef "$config" ] || [ "$word/zoo.cfg" -ef "$config" ]; then of_config=3; fi
    case $word in
      *.cfg | */zookeeper*.properties) : "${of_config:=0}" ;;
      /?*/bin/zkServer.sh | /?*/bin/zookeeper-server-start*)
        if [ "${word%/bin/*}/conf/zoo.cfg" -ef "$config" ] || [ "$word" -ef "$start_script" ]; then of_home=2
        elif [ -n "$start_script" ]; then : "${of_home:=0}"; fi ;;
      *) if [ -f "$word/zoo.cfg" ]; then : "${of_config:=0}"; elif [ "$word" -ef "$home" ]; then of_home=2; fi ;;
    esac
  done
  echo "${of_config:-${of_home:-1}}"
}

# A unit is used only if it alone starts this server. A name makes it a candidate at most.
find_unit() {
  best=0 names=
  for file in $(unit_files); do
    # The first file with a name overrides the others.
    case "$names " in *" ${file##*/} "*) continue ;; esac
    names="$names ${file##*/}"
    [ -f "$file" ] || continue
    found=$(readlink -f "$file")
    found=${found##*/}
    if starts_a_server "$file"; then score=$(relation_to "$text"); else case $found in *[Zz]oo[Kk]eeper*) score=1 ;; *) score=0 ;; esac; fi
    if [ "$score" -gt "$best" ]; then
      best=$score unit=${found%.service}
    elif [ "$score" -eq "$best" ] && [ "$score" -gt 0 ] && [ "$found" != "$unit.service" ]; then
      unit="$unit ${found%.service}"
    fi
  done
  case $best:$unit in 1:* | *' '* | *@) possible_units=$unit unit= ;; esac
  [ -z "$possible_units" ] || missing "The server's systemd unit is unknown. The candidates are: $possible_units."
}
