# Selects the snapshots and transaction logs that the archive needs: all, those of a backup, or those that a start reads.

# newest_first PATH KIND prints the zxid and the name of each data file.
newest_first() {
  ls "$1/$version_folder" 2>/dev/null | sed -En "s/^$2\.([0-9a-f]{1,15})(\.gz|\.snappy)?\$/\1 &/p" |
    while read -r zxid file; do echo "$((0x$zxid)) $file"; done | sort -rn
}

# A server may still be writing its newest snapshot. Only the receiver can tell for one that is compressed with Snappy.
is_finished() {
  case $1 in
    *.gz) ! have gzip || gzip -t "$1" ;;
    *.snappy) ;;
    *) [ "$(tail -c 5 "$1" | od -An -tx1 | tr -d ' \n')" = 000000012f ] ;;
  esac 2>/dev/null
}

# Selects the newest finished snapshots, and the log in which the oldest of them begins.
select_newest() {
  remaining=${newest_snapshots:-$start_snapshots}
  selected=$(newest_first "$data_dir" snapshot | while [ "$remaining" -gt 0 ] && read -r zxid file; do
    if is_finished "$data_dir/$version_folder/$file"; then echo "$zxid $file" && remaining=$((remaining - 1)); fi
  done)
  oldest=${selected##*"$newline"}
  first_log=$(newest_first "$data_log_dir" log | while read -r zxid file; do
    if [ -n "$oldest" ] && [ "$zxid" -le "${oldest%% *}" ]; then echo "$file" && break; fi
  done)
}

is_selected() {
  case ${newest_snapshots:+$1} in
    snapshot.*) case $selected$newline in *" $1$newline"*) ;; *) return 1 ;; esac ;;
    log.*[!0-9a-f]* | log.) return 1 ;;
    log.*) case $first_log in '' | log.*.*) ;; *) [ $((0x${1#log.} >= 0x${first_log#log.})) -eq 1 ] ;; esac ;;
  esac
}

# is_obsolete PATH tests whether a start from the selected snapshots ignores a file. ZooKeeper opens the last log that
# begins at or before its snapshot, and all later ones. A file with an unusual name or in the wrong folder can stop a start.
is_obsolete() {
  case $1 in
    "$data_dir"/version-2/snapshot.*) own=${1##*/snapshot.} && own=${own%.gz} && own=${own%.snappy} first=${oldest#*snapshot.} && first=${first%.*} ;;
    "$data_log_dir"/version-2/log.*) own=${1##*/log.} first=${first_log#log.} ;;
    *) return 1 ;;
  esac
  is_zxid "$own" && is_zxid "$first" && [ $((0x$own < 0x$first)) -eq 1 ]
}

is_zxid() { case $1 in '' | *[!0-9a-f]* | ????????????????*) return 1 ;; esac; }

# unpadded_size PATH SIZE prints a length that includes every record of a preallocated log, and at most as many zeros.
# A value can also consist of zeros, so the padding must be twice as long as the default limit of a record.
unpadded_size() {
  : "${padding_sum:=$(head -c 2097152 /dev/zero | cksum)}"
  blocks=4
  while [ $(((blocks + 32) * 65536)) -le "$2" ] && [ -n "$padding_sum" ]; do
    [ "$(dd bs=65536 skip=$blocks count=32 <"$1" | cksum)" != "$padding_sum" ] || { echo $((blocks * 65536)) && return; }
    blocks=$((blocks * 2))
  done
  echo "$2"
} 2>/dev/null

# version_of PATH prints a text that changes with the content of a file. For a check, the change time replaces a checksum,
# because a program cannot set it back. A safety copy needs the checksum.
version_of() {
  if [ -n "$start_snapshots" ]; then
    { stat -Lc '%i,%s,%z' "$1" || stat -Lf '%i,%z,%Fc' "$1"; } | tr -cd '0-9,.'
  else
    { sha256sum || shasum -a 256; } <"$1" | cut -d ' ' -f 1
  fi
} 2>/dev/null

# add_data_file FOLDER PATH adds only the name of a file that the receiver already has.
add_data_file() {
  key=$1/${2##*/} version=
  case $start_snapshots:$known_files in [0-9]*:* | *"$key:"*) version=$(version_of "$2") ;; esac
  case "${version:+$known_files} " in
    *"$key:$version "*) header "/unchanged$1" "${2##*/}" 0 ;;
    *) add_file "$1" "$2" || return ;;
  esac
  [ -z "$start_snapshots" ] || [ -z "$version" ] || file_versions="$file_versions $key:$version"
}
