# Describes what a running server uses, and what has changed on its host since it started. It changes no file.

# The JVM creates its second thread at once. The process is older if an entry point has written the configuration first.
jvm_start_time() {
  ticks=$(cat "/proc/$pid"/task/*/stat | sed 's/.*) //' | cut -d ' ' -f 20 | sort -n | head -n 2 | tail -n 1)
  [ -z "$ticks" ] || echo $(($(sed -n 's/^btime //p' /proc/stat) + ticks / 100 + 1))
}

# Unlike the modification time, the change time also shows that an older file was moved into place.
is_edited() { [ -e "$1" ] && [ "$(stat -Lc %Z "$1")" -gt "$started" ]; }

# listening_ports FILTER... prints the ports whose lines in the socket table pass the filter.
listening_ports() {
  cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" | grep ' 0A ' | "$@" | while read -r _ bound _; do
    printf '%d ' "0x${bound#*:}"
  done
}

is_denied() { [ "${user_id:-0}" -ne 0 ] && [ -n "$(denied_path r "$1")" ]; }

# The file is not executed. Only sizes are reported, because any other word may be a secret.
read_environment_file() {
  edited="$edited $1"
  case $1 in *.env | *.sh) ! have bash || bash -n "$1" || unusable="$unusable $1" ;; esac
  words=$(sed -E 's/^[[:space:]]*(#.*|export |Environment=|\[Service\])//; s/[$][{]?[A-Z_]*(JVMFLAGS|_OPTS)[}]?//g
    s/[A-Z_]*(JVMFLAGS|_OPTS)=//; s/ZK_SERVER_HEAP="?([0-9]+)/-Xmx\1m/' "$1" | tr -d "\"'" | tr -s ' \t' '\n')
  sizes='-Xm[sx][0-9]+[kKmMgG]?|-Djute[.]maxbuffer=[0-9]+'
  next_flags="$next_flags $(printf '%s\n' "$words" | grep -Ex -e "$sizes" | tr '\n' ' ')"
  if printf '%s\n' "$words" | grep -Evx -e "$sizes" | grep -Fvx -e "$(arguments_of "$pid" | grep '^-X\|^-D[^=]*=\(true\|false\)$')" | grep -q .; then
    untested="$untested $1"
  fi
}

# Prints the first open jar that was deleted, replaced or moved.
changed_jar() {
  {
    printf '%s\n' "$descriptors" | sed -n "s/^\(.*[.]jar\) (deleted)\$/$((started + 1)) \1/p"
    printf '%s\n' "$descriptors" | grep '[.]jar$' | tr '\n' '\000' | xargs -0 stat -c '%Z %n'
  } | while read -r changed jar; do
    if [ "$changed" -gt "$started" ]; then echo " $jar" && break; fi
  done
}

print_changed_files() {
  edited='' untested='' unusable='' next_flags=''
  # This sets the ids of the server's user.
  check_permissions >/dev/null
  for file in "$config" "$dynamic"; do
    if is_edited "$file"; then edited="$edited $file" && echo editedConfig=yes; fi
  done
  if is_edited "$data_dir/myid"; then echo editedMyid=yes; fi
  # ZooKeeper does not trim the line.
  if head -n 1 "$data_dir/myid" | grep -q '[[:blank:]]\|^$'; then echo paddedMyid=yes; fi
  for file in "${config%/*}/java.env" "${config%/*}/zookeeper-env.sh" "${config%/*}/environment" \
    "${unit:+/etc/default/$unit}" "/etc/systemd/system/$unit.service" "/etc/systemd/system/$unit.service.d"/*.conf; do
    if is_edited "$file"; then read_environment_file "$file" && echo editedEnvironment=yes; fi
  done
  for file in "$home/bin/zkServer.sh" "$home/bin/zkEnv.sh"; do
    if is_edited "$file"; then edited="$edited $file" untested="$untested $file"; fi
  done
  untested="$untested$(changed_jar)"
  printf '%s\n' "editedFiles=${edited# }" "untestedFiles=${untested# }" "unusableFiles=${unusable# }" \
    "nextFlags=${next_flags# }"
}

unresolved_hosts() {
  have getent && have timeout && [ -z "$(property jdk.net.hosts.file)" ] || return 0
  sed -n 's/^server[.][0-9]* *= *\([A-Za-z][A-Za-z0-9._-]*\):.*/\1/p' "${dynamic:-$config}" | sort -u | while read -r peer; do
    timeout 2 getent ahosts "$peer" >/dev/null
    [ $? -ne 2 ] || printf '%s ' "$peer"
  done
}

# Prints lines of the manifest. A process that cannot be inspected gives none.
running_state() {
  # A snapshot that existed before the open files were listed, and is not among them, is no longer being written.
  snapshots=$(newest_first "$data_dir" snapshot | head -n 10 | cut -d ' ' -f 2)
  descriptors=$(open_files) started=$(jvm_start_time)
  [ -n "$descriptors" ] && [ -n "$started" ] && stat -Lc %Z / >/dev/null || return 0
  echo "startedAt=$started"
  echo "closedSnapshots=$(for file in $snapshots; do case $descriptors in *"/$file"*) ;; *) printf '%s ' "$file" ;; esac done)"
  echo "listeningPorts=$(listening_ports cat)"
  echo "ownPorts=$(listening_ports own_sockets)"
  echo "memoryKiB=$(sed -n 's/^MemTotal: *\([0-9]*\).*/\1/p' /proc/meminfo)"
  echo "unresolvedHosts=$(unresolved_hosts)"
  if [ -n "$zxid_before" ]; then
    echo "runningSettings=$(ask "$host" "$port" conf | grep '=' | tr '\n' '\t')"
    printf '%s\n' "$(ask "$host" "$port" mntr)" |
      sed -n -e 's/^zk_approximate_data_size[[:space:]]*/treeBytes=/p' -e 's/^zk_max_fsynctime[[:space:]]*/fsyncMsMax=/p' \
        -e 's/^zk_max_quorum_ack_latency[[:space:]]*/quorumAckMsMax=/p'
  fi
  print_changed_files
  print_credentials
} 2>/dev/null

own_sockets() {
  while read -r slot bound _ _ _ _ _ _ _ inode _; do
    case $descriptors in *"socket:[$inode]"*) echo "$slot $bound" ;; esac
  done
}
