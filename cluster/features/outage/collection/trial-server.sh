# Checks a Java command that has changed, by starting an empty server without peers.
# That server has a temporary folder, free loopback ports and a small heap. It gets no option that names a file or a port.

log_flags='^-(D(zookeeper[.]log[.]|kafka[.]logs[.]|log4j|logback)|Xlog|XX:(HeapDumpPath|ErrorFile|LogFile|On[A-Za-z]*Error)=)'
size_flags='^-(Xm[sxn]|XX:((Max|Initial|Min|SoftMax)Heap|(Max)?New|Old|G1HeapRegion)Size=)[0-9]+[kKmMgG]?$'
# `print_credentials` judges these.
security_words='([Ss]sl|[Ss]asl|SASL|[Aa]uth|kerberos|[Ss]ecure|X509|[Pp]assword|superDigest|portUnification)'
# These name a file or a port, or run other code.
outside_flags='^(@|/|-javaagent|-agent|-Xrun|-XX:(Flags|VMOptionsFile|[A-Za-z]*Archive[A-Za-z]*|[A-Za-z]*Record[A-Za-z]*)(=|:|$))|[=:,]/'
trial_memory_kib_min=262144

jars_in() {
  printf '%s\n' "$1" | tr : '\n' | while IFS= read -r entry; do
    entry=$(in_command_folder "$entry")
    case $entry in *'/*') for jar in "${entry%\*}"*.jar; do [ ! -f "$jar" ] || echo "$jar"; done ;; *) [ ! -f "$entry" ] || echo "$entry" ;; esac
  done
}

real_paths() { printf '%s\n' "$1" | grep . | tr '\n' '\000' | xargs -0 realpath; }

java_version() { sed -n 's/^JAVA_VERSION="\(.*\)"/\1/p' "${1%/bin/java}/release" "${1%/bin/java}/../release" | head -n 1; }

is_java_changed() {
  [ "$next_java" != "$running_java" ] ||
    find -L "${next_java%/bin/java}/bin" "${next_java%/bin/java}/lib" "${next_java%/bin/java}/conf" -maxdepth 3 ! -name cacerts -exec stat -Lc %Z {} + |
    sort -n | tail -n 1 | { read -r changed && [ "$changed" -gt "$started" ]; } || is_edited "$next_java"
}

# The process shows the present name of each jar that it has opened, also of one that another jar names.
are_jars_changed() {
  open_jars=$(printf '%s\n' "$descriptors" | grep -E '[.]jar( [(]deleted[)])?$')
  case $open_jars in *'(deleted)'*) return 0 ;; esac
  [ "$(printf '%s\n' "$next_jars" | sort -u)" != "$(jars_in "$running_path" | sort -u)" ] ||
    is_any_edited "$next_jars$newline$open_jars"
}

is_port_free() { case " $(listening_ports cat)" in *" $1 "*) return 1 ;; esac; }

# A JMX port is the only usual option whose effect is known without trying it.
is_usable_jmx_flag() {
  case $1 in
    -Dcom.sun.management.jmxremote | -Dcom.sun.management.jmxremote=true | -Dcom.sun.management.jmxremote.*=false | *.local.only=true) ;;
    -Dcom.sun.management.jmxremote*.port=*)
      jmx_port=${1#*=}
      [ "$jmx_port" -gt 1023 ] && [ "$jmx_port" -lt 65536 ] || return
      if ! is_port_free "$jmx_port"; then case " $(listening_ports own_sockets)" in *" $jmx_port "*) ;; *) echo "usedPort=$jmx_port" ;; esac; fi
      [ "$(next_property com.sun.management.jmxremote.authenticate):$(next_property com.sun.management.jmxremote.ssl)" = false:false ] ;;
    *) return 1 ;;
  esac
}

# The JVM does not start if it cannot open the file of its own log. The trial writes to another file.
check_log_flag() {
  trial_flags=$trial_flags$newline$(printf '%s\n' "$1" | sed -E 's#([=:])[^:=]*/[^:]*#\1gc.log#')
  case $1 in -Xlog*[=:]/*) file=/${1#*[=:]/} && file=${file%%:*} ;; *) return 0 ;; esac
  [ -d "${file%/*}" ] && as_server test -w "${file%/*}" || unusable=$unusable$newline${file%/*}
}

# take_flags PATTERN moves the flags that match from `trial_flags` to `taken`.
take_flags() {
  taken=$(printf '%s\n' "$trial_flags" | grep -E -e "$1") && trial_flags=$(printf '%s\n' "$trial_flags" | grep -Ev -e "$1")
}

# Sets `trial_flags`, and checks the other flags without running them.
sort_flags() {
  trial_flags=$command_flags untried=
  take_flags "$size_flags"
  take_flags "$log_flags"
  logged=$taken
  take_flags '^-Dcom[.]sun[.]management'
  outside=$taken
  take_flags "^-D[^=]*$security_words"
  opaque_text=$opaque_text$newline$taken
  take_flags "$outside_flags"
  while IFS= read -r flag; do [ -z "$flag" ] || check_outside_flag "$flag"; done <<END
$outside$newline$taken
END
  while IFS= read -r flag; do case $flag in -Xlog*) check_log_flag "$flag" ;; esac; done <<END
$logged
END
}

check_outside_flag() {
  case $1 in -javaagent:* | -agentpath:*)
    file=${1#*:} && file=$(in_command_folder "${file%%=*}")
    as_server test -r "$file" || unusable=$unusable$newline$file
    # An agent may not support the next release of Java.
    [ "${java_now%%.*}" = "${java_next%%.*}" ] || untried="$untried ${1%%=*}" ;;
  esac
  opaque_text=$opaque_text$newline$1
  is_listed "$1" "$running_flags" || is_usable_jmx_flag "$1" || untried="$untried ${1%%=*}"
}

# group_memory_kib limit|left prints the limit of the server's control group, or what is left of it beside the page cache.
group_memory_kib() {
  group=$(sed -En 's/^[0-9]+:(memory)?://p' "/proc/$pid/cgroup" | head -n 1)
  for folder in "/sys/fs/cgroup$group" "/sys/fs/cgroup/memory$group" /sys/fs/cgroup /sys/fs/cgroup/memory; do
    limit=$(cat "$folder/memory.max" "$folder/memory.limit_in_bytes" | grep -E '^[0-9]{1,15}$') || continue
    used=$(sed -En 's/^(anon|total_rss) //p' "$folder/memory.stat")
    case $1 in limit) echo $((limit / 1024)) ;; left) echo $(((limit - ${used:-$limit}) / 1024)) ;; esac
    return
  done
}

# memory_kib MemTotal|MemAvailable limit|left
memory_kib() { { sed -n "s/^$1: *\([0-9]*\).*/\1/p" /proc/meminfo && group_memory_kib "$2"; } | sort -n | head -n 1; }

write_trial_files() {
  mkdir "$trial/version-2" && echo 1 >"$trial/myid"
  {
    logical_lines "$config" | grep -Ev -e "^[^=]*$security_words" -e '[/\\]' \
      -e '^(server[.]|group[.]|weight[.]|data|client[Pp]ort|admin[.][^e]|metricsProvider[.]|dynamicConfigFile|peerType|reconfigEnabled|standaloneEnabled|observerMasterPort|oraclePath|quorumListen|4lw[.])'
    printf '%s\n' "dataDir=$trial" "clientPort=$trial_port" clientPortAddress=127.0.0.1 \
      "admin.serverPort=$((trial_port + 1))" admin.serverAddress=127.0.0.1 admin.forceHttps=false admin.portUnification=false
    # A member of an ensemble loads classes that a standalone server does not need.
    if [ -n "$dynamic" ] || logical_lines "$config" | grep -q '^server[.]'; then
      printf '%s\n' standaloneEnabled=false "server.1=127.0.0.1:$((trial_port + 2)):$((trial_port + 3))"
    fi
  } >"$trial/zoo.cfg"
  printf 'log4j.%s\n' rootLogger=ERROR,C appender.C=org.apache.log4j.ConsoleAppender appender.C.layout=org.apache.log4j.SimpleLayout >"$trial/log4j.properties"
  echo '<configuration><appender name="C" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%p - %m%n</pattern></encoder></appender><root level="ERROR"><appender-ref ref="C"/></root></configuration>' >"$trial/logback.xml"
}

# If memory runs short, the kernel ends this process first.
start_trial() {
  set -f && IFS=$newline
  as_server env -i sh -c 'echo 1000 >/proc/self/oom_score_adj; cd "$0" && echo $$ >pid && exec "$@"' "$trial" "$(command -v timeout)" -s KILL 90 \
    "$command_java" $trial_flags -Xms8m -Xmx128m -XX:-AlwaysPreTouch -XX:-UseLargePages -XX:-UsePerfData -XX:-HeapDumpOnOutOfMemoryError \
    -XX:TieredStopAtLevel=1 "-Djava.io.tmpdir=$trial" -Dlog4j.configuration=file:log4j.properties -Dlog4j2.configurationFile=none.xml \
    -Dlogback.configurationFile=logback.xml -cp "$(printf '%s\n' "$next_jars" | tr '\n' :)" "$command_class" "$trial/zoo.cfg"
}

print_release() { sed -En 's/^Zoo[Kk]eeper version: ([0-9.]*[0-9]).*/nextRelease=\1/p'; }

# Sets `trial_port` to the first of four ports that no process listens on and that the configuration does not name.
find_trial_ports() {
  trial_port=$((20000 + $(od -An -N2 -tu2 /dev/urandom) % 12000)) used_ports=$(listening_ports cat && cat "$config" "$dynamic")
  while printf '%s\n' "$used_ports" | grep -Eqw "$trial_port|$((trial_port + 1))|$((trial_port + 2))|$((trial_port + 3))"; do
    trial_port=$((trial_port + 4))
  done
}

# The trial has no metrics provider, because some releases cannot bind its port to loopback.
check_metrics_provider() {
  provider=$(setting metricsProvider.className | tr . /)
  [ -z "$provider" ] || printf '%s\n' "$next_jars" | tr '\n' '\000' | xargs -0 grep -aFls "$provider.class" | grep -q . ||
    add_untested "${provider##*/}"
}

# Prints the result as lines of the manifest.
run_trial() {
  [ "$(memory_kib MemAvailable left)" -ge "$trial_memory_kib_min" ] || { echo trial=noMemory && return; }
  [ -n "$has_timeout" ] && have bash || { echo trial=impossible && return; }
  trial=$(mktemp -d /tmp/muster-trial.XXXXXX || mktemp -d /dev/shm/muster-trial.XXXXXX) || { echo trial=impossible && return; }
  find_trial_ports
  write_trial_files
  exec 8>"$trial/output" 9<"$trial/output"
  chown -R "$user_id" "$trial"
  (start_trial) >&8 2>&1 &
  runner=$! answer=
  trap 'end_trial; exit 1' HUP INT TERM PIPE
  while kill -0 "$runner" && [ "$answer" = "${answer#*Mode: }" ]; do
    sleep 0.15 || sleep 1
    # Other threads can keep the process alive.
    if grep -Eq 'Thread.*main.* died|Exception in thread "main"' /dev/fd/9; then answer=died && break; fi
    answer=$(ask 127.0.0.1 "$trial_port")
  done
  end_trial
  case $answer:$exit_code in
    *'Mode: '*) echo trial=passed && printf '%s\n' "$answer" | print_release ;;
    :137 | :124 | *serving*:137 | *serving*:124) echo trial=impossible ;;
    *) printf '%s\n' trial=failed "trialOutput=$(grep -Ev '^([[:space:]]|SLF4J|Picked up|$)' <&9 | head -n 3 | cut -c 1-300 | tr '\n' ' ')" ;;
  esac
}

end_trial() {
  ! kill -0 "$runner" || as_server sh -c 'read -r p <"$0/pid" && { kill -KILL "-$p" || kill -KILL "$p"; }' "$trial"
  wait "$runner"
  exit_code=$?
  rm -rf "$trial"
}

check_java_command() {
  running_java=$(as_server readlink "/proc/$pid/exe") next_java=$(real_paths "$command_java") next_jars=$(jars_in "$command_path")
  java_now=$(is_edited "$running_java" || java_version "$running_java") java_next=$(java_version "$next_java")
  printf '%s\n' "javaVersion=$java_now" "nextJavaVersion=$java_next"
  as_server test -x "$command_java" || { unusable=$unusable$newline${command_java:-java} && return; }
  judged=$judged$newline$command_java
  sort_flags
  echo "untriedFlags=$untried"
  needs_trial=$is_config_changed
  if is_java_changed; then needs_trial=yes && add_edited "$command_java"; fi
  if are_jars_changed; then needs_trial=yes && echo changedJars=yes && check_metrics_provider; fi
  # Sizes are judged without a JVM.
  if [ "$command_flags" != "$running_flags" ]; then
    { lines_not_in "$command_flags" "$running_flags"; lines_not_in "$running_flags" "$command_flags"; } |
      grep -Evq -e "$size_flags" -e '^-Dzookeeper[.]log[.]' && needs_trial=yes
  fi
  if [ -n "$needs_trial" ]; then (run_trial); else ask_status | print_release; fi
}
