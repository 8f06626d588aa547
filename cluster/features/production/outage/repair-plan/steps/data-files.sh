# shellcheck shell=sh
# shellcheck disable=SC2010,SC2012 # The names of ZooKeeper's files have no special characters.
# Functions that check and change a server's files. $D is its dataDir, $L its dataLogDir and $C its configuration file.

# Prints the first 16 digits of the SHA-256 of its input.
sha() {
  { sha256sum || shasum -a 256; } 2>/dev/null | cut -c-16
}

has_myid() {
  [ "$({ tr -cd 0-9 <"$D"/myid; } 2>/dev/null)" -eq "$1" ] 2>/dev/null
}

check_myid() {
  has_myid "$1" || refuse "This step is for the server whose myid is $1."
}

# Compares the lines that assign the data folders with $1, without their spaces and separators.
has_folders() {
  [ "$(grep -E '^[[:space:]]*data(Log)?Dir' "$C" | tr -cd 'A-Za-z0-9/._-')" = "$1" ]
}

# Comparing a value with Java's escapes would need a parser.
check_folders() {
  has_folders "$1" || grep -q '^[[:space:]]*data.*[\]' "$C" || refuse 'The configuration now names other data folders.'
}

# data_checksum FILE... covers the names of all snapshots and logs, and the content of these files.
data_checksum() {
  {
    ls "$D"/version-2/ "$L"/version-2/ | grep -Eo '^(log|snapshot)[.][0-9a-f]+' | LC_ALL=C sort -u
    for f in "$@"; do { cat "$D"/version-2/"$f" || cat "$L"/version-2/"$f"; } | sha; done
  } 2>/dev/null | sha
}

# check_data_files CHECKSUM FILE...
check_data_files() {
  [ "$1" = "$(shift && data_checksum "$@")" ] || refuse 'The data files are not as the plan expects.'
}

# Changes whenever a server writes to its data folders.
latest_checksum() {
  data_checksum currentEpoch acceptedEpoch "$(ls -t "$L"/version-2/ 2>/dev/null | grep '^log[.]' | head -n 1)" | grep .
}

# require_space FOLDER KIB
require_space() {
  { df -Pk "$1"/version-2/ 2>/dev/null || df -Pk "$1"; } | tail -n 1 |
    { read -r _ _ _ free _ && echo "$1: $free KiB free" && [ "$free" -ge "$2" ]; } || exit
}

# inherit_owner PATH FOLDER... gives what root has written to the owner of the first folder that exists.
inherit_owner() {
  [ "$(id -u)" != 0 ] || chown -R "$(shift && { stat -Lc %u:%g "$@" || stat -Lf %u:%g "$@"; } 2>/dev/null | grep '^[0-9]' | head -n 1)" "$1" || exit
}

# each_older PREFIX ZXID COMMAND runs the command on each file PREFIX.N whose N is lower, until it fails.
each_older() {
  for f in "$1".*; do
    n=${f#"$1".}
    [ ! -e "$f" ] || [ $((0x${n%%.*} >= $2)) = 1 ] || "$3" "$f" || return
  done
}

# Refuses if any program writes to a log in one of these folders, such as a server that is embedded in another.
# shellcheck disable=SC3013 # Every supported shell has -ef.
check_no_writer() {
  ls -ln /proc/[0-9]*/fd 2>/dev/null | sed -n 's|^\(/proc/.*\)/fd:$|\1|p; s|^l.w.* -> \(.*\)/log[.][0-9a-f]*$|\1|p' |
    while read -r f; do
      case $f in /proc/*) p=$f && continue ;; esac
      for v in "$@"; do [ ! "$p/root$f" -ef "$v/version-2" ] || refuse "Process ${p##*/} still writes to $v."; done
    done || exit
}

# create_like PATH MODEL creates a missing folder with the owner and the mode of another. A server may be forbidden to.
create_like() {
  [ ! -e "$1" ] || return 0
  mkdir -m "$(stat -Lc %a "$2" 2>/dev/null || stat -Lf %Lp "$2")" "$1" && chmod u+rwx "$1" || exit
  group=$(ls -Lldn "$2" | { read -r _ _ _ n _ && echo "$n"; })
  ! id -G | grep -qw "$group" || chgrp "$group" "$1" || exit
  inherit_owner "$1" "$2"
}

# move_aside FOLDER... renames version-2 within each folder, so that it stays on its volume and needs no space.
move_aside() {
  check_no_writer "$@"
  b=before-$(date +%Y%m%d-%H%M%S)
  for v in "$@"; do
    v=$v/version-2
    while [ -e "$v.$b" ] || [ -e "$v/$b" ]; do b=$b-1; done
    [ -e "$v" ] || continue
    if [ ! -L "$v" ] && mv "$v" "$v.$b" 2>/dev/null; then create_like "$v" "$v.$b" && continue; fi
    # A link or a mount point stays. The snapshots go first, because ZooKeeper does not start on logs alone.
    mkdir "$v/$b" || exit
    for f in "$v"/snapshot.* "$v"/log.* "$v"/*Epoch*; do [ ! -e "$f" ] || mv "$f" "$v/$b" || exit; done
  done
}
