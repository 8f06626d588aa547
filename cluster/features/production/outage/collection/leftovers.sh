# Adds the copies that people have left in the data folders, such as `version-2.bak`. The receiver judges their content.

# note_leftover FOLDER FILE records the folder of a regular data file, relative to the data folder. There are at most eight.
note_leftover() {
  relative=${2#"$1"/}
  case $relative in */*) relative=${relative%/*} ;; *) relative=. ;; esac
  own=${2##*/} && own=${own#log.} && own=${own#snapshot.} && own=${own%.gz} && own=${own%.snappy}
  [ -n "$with_leftovers" ] && is_zxid "$own" || return 1
  case $newline$leftovers in *"$newline$relative$newline"*) return 0 ;; esac
  [ "$(printf %s "$leftovers" | wc -l)" -lt 8 ] && leftovers=$leftovers$relative$newline
}

# add_leftover RELATIVE adds the two newest snapshots and their logs. The id changes with the names, sizes and times of the files.
add_leftover() (
  version_folder=$1 newest_snapshots=2
  set -- "$data_dir/$1"
  [ "$data_log_dir" = "$data_dir" ] || set -- "$1" "$data_log_dir/$version_folder"
  [ -d "$1" ] || shift
  id=$({ ls -Lln -- "$@" | grep -E ' (log|snapshot)[.]' && echo "$1"; } 2>/dev/null | cksum | tr -c '0-9\n' -)
  add_text "/leftover-$id" path.txt "${1%/.}"
  case " $known_leftovers " in *" $name/$id "*) return 0 ;; esac
  select_newest
  for folder; do
    for file in "$folder"/snapshot.* "$folder"/log.*; do
      if [ -f "$file" ] && is_selected "${file##*/}"; then add_file "/leftover-$id" "$file" || return 1; fi
    done
  done
)

add_leftovers() {
  remaining_leftovers=$leftovers
  while [ -n "$remaining_leftovers" ]; do
    relative=${remaining_leftovers%%"$newline"*} remaining_leftovers=${remaining_leftovers#*"$newline"}
    add_leftover "$relative" || denied "the files in $relative below the data folder"
  done
}
