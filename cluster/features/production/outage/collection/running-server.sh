# Describes what a running server uses, and what has changed on its host since it started.

# The JVM creates its second thread at once. The process is older if an entry point has written the configuration first.
jvm_start_time() {
  ticks=$(cat "/proc/$pid"/task/*/stat | sed 's/.*) //' | cut -d ' ' -f 20 | sort -n | head -n 2 | tail -n 1)
  [ -z "$ticks" ] || echo $(($(sed -n 's/^btime //p' /proc/stat) + ticks / 100 + 1))
}

# listening_sockets FILTER prints the addresses, as the kernel writes them, whose lines in the socket table pass the filter.
listening_sockets() {
  cat "/proc/${pid:-self}/net/tcp" "/proc/${pid:-self}/net/tcp6" | grep ' 0A ' | "$1" | while read -r _ bound _; do printf '%s ' "$bound"; done
}

listening_ports() { for bound in $(listening_sockets "$1"); do printf '%d ' "0x${bound#*:}"; done; }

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
memory_kib() {
  { sed -n "s/^$1: *\([0-9]*\).*/\1/p" /proc/meminfo && group_memory_kib "$2"; } | sort -n | head -n 1
}

is_denied() { [ "${user_id:-0}" -ne 0 ] && [ -n "$(denied_path r "$1")" ]; }

find_server_ids() {
  check_permissions >/dev/null
  process_key=$(as_owner cat "/proc/$pid/auxv" | od -An -tx1)
  have sha256sum || process_key=
}

# For each new version of its list, ZooKeeper writes a dynamic file and then rewrites zoo.cfg. No restart is pending.
is_rewritten_by_server() {
  case $dynamic in *.dynamic.[0-9a-f]*) ;; *) return 1 ;; esac
  config_time=$(stat -Lc %Y "$config") && dynamic_time=$(stat -Lc %Y "$dynamic") || return 1
  is_edited "$dynamic" && [ "$config_time" -ge "$dynamic_time" ] && [ "$config_time" -le $((dynamic_time + 1)) ]
}

print_changed_files() {
  edited='' fingerprints='' is_config_changed='' judged=$config$newline$dynamic
  judged=$judged$newline$(data_folder "$(property jdk.net.hosts.file)")
  for file in "$start_config" "$dynamic"; do
    if [ -n "$file" ] && has_changed "$file"; then
      is_config_changed=yes
      is_rewritten_by_server || edited=$edited$newline$file
    fi
  done
  # This text is what a replaced mount will show.
  if [ -n "$config_text" ]; then edited=$edited$newline$config is_config_changed=yes; fi
  if has_changed "$data_dir/myid"; then echo editedMyid=yes; fi
  # A standalone server needs no such file, but reads one that exists.
  [ ! -e "$data_dir/myid" ] || echo hasMyid=yes
  # ZooKeeper does not trim the line.
  if head -n 1 "$data_dir/myid" | grep -q '[[:blank:]]\|^$'; then echo paddedMyid=yes; fi
  open_log=$(printf '%s\n' "$descriptors" | grep -E '/version-2/log[.][0-9a-f]+$' | head -n 1)
  [ -z "$open_log" ] || ! answers "$open_log" || [ "${open_log%/*}" -ef "$data_log_dir/version-2" ] || echo "otherLogFolder=${open_log%/*/*}"
  print_credentials
  print_other_changes
  echo "editedConfig=$is_config_changed"
  print_list editedFiles "$edited"
  [ -z "$checks_start" ] || print_start_clues
}

print_list() { [ -z "$2" ] || printf '%s=%s\n' "$1" "$(printf '%s\n' "$2" | grep . | sort -u | tr '\n' '\t')"; }

# The inspection of the next start begins with these.
print_start_clues() {
  print_list judgedFiles "$judged"
  printf '%s\n' "inputFingerprints=$fingerprints" "innerScript=$inner_script" "expectedScript=$expected_script"
  (supervisor='' && find_supervisor_file && echo "supervisorFile=$supervisor")
}

# Prints `NAME=yes` or `NAME=no` for each listed host, and nothing after a timeout. With this property, Java resolves
# names only from that file.
look_up_hosts() {
  hosts_file=$(data_folder "$(property jdk.net.hosts.file)")
  [ -n "$hosts_file" ] || { have getent && have timeout; } || return 0
  answers "$hosts_file" || return 0
  sed -n 's/^server[.][0-9]* *= *\([A-Za-z][A-Za-z0-9._-]*\):.*/\1/p' "${dynamic:-$config}" | sort -u | while read -r peer; do
    if [ -n "$hosts_file" ]; then
      ! is_denied "$hosts_file" && sed 's/#.*//' "$hosts_file" | tr -s ' \t' '\n\n' | grep -Fqix "$peer" && echo "$peer=yes" || echo "$peer=no"
    else
      bounded 2 "host $peer" getent ahosts "$peer" >/dev/null
      case $? in 0) echo "$peer=yes" ;; 1) echo "$peer=no" ;; esac
    fi
  done
}

# Describes the names and the ports as a start would find them now.
print_network() {
  answers=$(look_up_hosts)
  echo "resolvedHosts=$(printf '%s\n' "$answers" | sed -n 's/=yes$//p' | tr '\n' ' ')"
  [ -z "$pid" ] || echo "unresolvedHosts=$(printf '%s\n' "$answers" | sed -n 's/=no$//p' | tr '\n' ' ')"
  [ ! -r "/proc/${pid:-self}/net/tcp" ] || echo "listeningPorts=$(listening_ports cat | grep . || echo none)"
} 2>/dev/null

# Prints lines of the manifest. A process that cannot be inspected gives none.
running_state() {
  # A snapshot that existed before the open files were listed, and is not among them, is no longer being written.
  snapshots=$(newest_first "$data_dir" snapshot | head -n 10 | cut -d ' ' -f 2)
  descriptors=$(open_files) started=$(jvm_start_time)
  [ -n "$descriptors" ] && [ -n "$started" ] && stat -Lc %Z / >/dev/null || return 0
  find_server_ids
  echo "startedAt=$started"
  echo "libraryVersion=$(printf '%s\n' "$descriptors" | release_in_names | head -n 1)"
  echo "closedSnapshots=$(for file in $snapshots; do case $descriptors in (*"/$file"*) ;; (*) printf '%s ' "$file" ;; esac done)"
  echo "ownPorts=$(listening_ports own_sockets)"
  echo "ownSockets=$(listening_sockets own_sockets)"
  echo "memoryKiB=$(memory_kib MemTotal limit)"
  print_network
  if [ -n "$zxid_before" ]; then
    echo "runningSettings=$(ask "$host" "$port" conf | grep '=' | tr '\n' '\t')"
    printf '%s\n' "$(ask "$host" "$port" mntr)" |
      sed -n -e 's/^zk_approximate_data_size[[:space:]]*/treeBytes=/p' -e 's/^zk_max_fsynctime[[:space:]]*/fsyncMsMax=/p' \
        -e 's/^zk_max_quorum_ack_latency[[:space:]]*/quorumAckMsMax=/p'
  fi
  print_changed_files
} 2>/dev/null

own_sockets() {
  while read -r slot bound _ _ _ _ _ _ _ inode _; do
    case $descriptors in *"socket:[$inode]"*) echo "$slot $bound" ;; esac
  done
}
