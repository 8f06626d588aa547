# ---- Step 2: copy ---------------------------------------------------------------------------------------------------

# Prints the folder of a copy that has every snapshot and log as it is now. Fails if there is none.
zkr_current_copy() {
  for copy in "$copies"/zk-copy-*[0-9]; do
    [ -d "$copy/data" ] || continue
    copy_logs=$copy/datalog
    [ -d "$copy_logs" ] || copy_logs=$copy/data
    if zkr_has_same_files "$data" "$copy/data" && zkr_has_same_files "$logs" "$copy_logs"; then echo "$copy" && return; fi
  done
  return 1
}

zkr_has_same_files() {
  for file in "$1"/version-2/log.* "$1"/version-2/snapshot.*; do
    [ ! -e "$file" ] || cmp -s "$file" "$2/version-2/${file##*/}" || return 1
  done
}

# Prints the size in KB that the given files take in a copy. Only GNU cp keeps the padding of a log sparse.
zkr_size_of_copy() {
  if cp --version 2>/dev/null | grep -q GNU; then
    du -skL "$@" 2>/dev/null | awk '{ sum += $1 } END { printf "%.0f\n", sum }'
  else
    find -L "$@" -type f -exec ls -lnL {} + 2>/dev/null | awk '{ sum += $5 } END { printf "%.0f\n", sum / 1024 }'
  fi
}

# Prints the size, the free space and the device of the file system of a folder.
zkr_disk() { df -Pk "$1" | awk 'NR == 2 { print $2, $4, $1, $6 }'; }

# On its own disk, a server needs room for two logs and two snapshots. A running one also keeps a tenth of the disk,
# up to 1 GB, for the writes that arrive meanwhile.
zkr_require_space() {
  needed=$(zkr_size_of_copy "$data/version-2/")
  if [ "$logs" != "$data" ]; then needed=$((needed + $(zkr_size_of_copy "$logs/version-2/"))); fi
  for file in $(zkr_deleted_logs | awk '{ print $2 }'); do needed=$((needed + $(zkr_size_of_copy "$file"))); done
  zkr_show "df -Pk $copies"
  # shellcheck disable=SC2046 # Each number is one word.
  set -- $(zkr_disk "$copies")
  size=$1 free=$2 device=$3
  [ -n "$free" ] || zkr_fail "The free space of $copies is unknown. Set COPY to another folder."
  reserve=$((needed / 10 + 1024))
  for folder in "$data/version-2/" "$logs/version-2/"; do
    [ -d "$folder" ] || continue
    case $(zkr_disk "$folder") in "$size "*" $device "*) ;; *) continue ;; esac
    padding=$(zkr_setting preAllocSize)
    snapshot=$(zkr_snapshots | sed -n '$s/^ *[^ ]* //p')
    reserve=$((2 * ${padding:-65536} + 2 * $(zkr_size_of_copy "${snapshot:-/dev/null}")))
    if [ -n "$pid" ]; then reserve=$((reserve + (size < 10485760 ? size / 10 : 1048576))); fi
  done
  [ $((needed + reserve)) -le "$free" ] || zkr_fail "Nothing was copied. The copy needs $((needed / 1024 + 1)) MB," \
    "$((reserve / 1024)) MB must stay free, and $copies has $((free / 1024)) MB. Set COPY to a folder on another disk."
}

zkr_copy_folder() {
  mkdir -p "$2/version-2" || zkr_fail "$2 cannot be created. The incomplete copy was removed."
  for file in "$1/myid" "$1/version-2"; do
    [ ! -e "$file" ] || zkr_run cp -RLp "$file" "$2/" || zkr_fail "$file could not be copied. The incomplete copy was removed."
  done
  [ -n "$pid" ] || zkr_has_same_files "$1" "$2" || zkr_fail "$1 has changed during the copy, which was removed. Run zk_hold."
}

# A copy gets its final name only when it is complete.
zkr_make_copy() {
  [ -d "$copies" ] || zkr_fail "The folder $copies does not exist. Create it, or set COPY to another one."
  copies=$(cd "$copies" && pwd -P)
  if ! copy=$(zkr_current_copy) || [ -n "$(zkr_deleted_logs)" ]; then
    zkr_require_space
    while copy=$copies/zk-copy-$(date +%s) && [ -e "$copy" ]; do sleep 1; done
    partial=$(mktemp -d "$copies/zk-partial-XXXXXX") || zkr_fail "$copies is not writable. Set COPY to another folder."
    trap 'rm -rf "$partial"' EXIT
    trap 'exit 2' HUP INT TERM
    zkr_copy_folder "$data" "$partial/data"
    copy_logs=$partial/data
    if [ "$logs" != "$data" ]; then copy_logs=$partial/datalog && zkr_copy_folder "$logs" "$copy_logs"; fi
    zkr_deleted_logs | while read -r first file; do
      echo "Adding log.${first#0x}, which was deleted"
      zkr_run cp "$file" "$copy_logs/version-2/log.${first#0x}" || exit 2
    done || zkr_fail 'A deleted log could not be copied. The incomplete copy was removed.'
    mv -f "$partial" "$copy" || zkr_fail "$copy cannot be created. The incomplete copy was removed."
  fi
  zkr_note_copy
  echo "Complete: $(find "$copy" -type f | wc -l | tr -d ' ') files, $(du -sh "$copy" | tr '\t' ' ')"
}

# Notes the last transaction of the copy, which can be later than the one that zk_last has printed.
zkr_note_copy() {
  if zkr_notes | cut -d ' ' -f 3- | grep -qxF "$copy"; then return; fi
  (
    data=$copy/data logs=$copy/datalog pid=
    [ -d "$logs" ] || logs=$data
    zkr_describe_data
    description=$(zkr_print "$description" | grep -v 'in its memory')
    zkr_note_description "$copy"
  ) || exit
}

zk_copy() (
  zkr_begin
  zkr_missing_volumes | sed 's/^/Not mounted, so the copy has only what lies below it: /'
  zkr_require_folders
  zkr_make_copy
)
