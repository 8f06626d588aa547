# ---- Notes ----------------------------------------------------------------------------------------------------------

# The later folders serve when the disk of COPY is full, or COPY has changed.
zkr_note_parents() { zkr_print "$copies" /var/tmp /run | awk '!seen[$0]++'; }

# Another user could have prepared a folder in /var/tmp.
zkr_is_own_folder() { [ -n "$(find "$1" -prune -type d -user "$(id -u)" 2>/dev/null)" ]; }

# zkr_append FILE LINE: adds a line to a file in the first folder for notes that takes it.
zkr_append() {
  zkr_note_parents | {
    while read -r parent; do
      mkdir -m 700 "$parent/$notes" 2>/dev/null
      if zkr_is_own_folder "$parent/$notes" && zkr_print "$2" 2>/dev/null >>"$parent/$notes/$1"; then exit 0; fi
    done
    exit 1
  }
}

# A note is the line "TIME ID [COPY]", or "TIME EVENT [ZXID]".
zkr_note() {
  zkr_append notes "$(date +%s) $*" ||
    zkr_fail "No note can be written to $copies, and zk_check needs it. Set COPY to a folder with free space."
}

# A server that has loaded logs with a gap keeps that tree until it is cleared, although its next snapshot hides the gap.
zkr_note_gaps() {
  if zkr_has_gap; then zkr_note gap; fi
  for passed in $(zkr_passed_zxids); do zkr_note passed "$passed"; done
}

# zkr_note_description [COPY]
zkr_note_description() {
  for last in $(zkr_last_ids); do zkr_note "$last" "$@"; done
  zkr_note_gaps
}

# Prints the notes of this outage, the oldest first: those of the three days before the newest one.
zkr_notes() {
  zkr_note_parents | while read -r parent; do
    if zkr_is_own_folder "$parent/$notes"; then cat "$parent/$notes/notes" 2>/dev/null; fi
  done | LC_ALL=C sort -s -n -k 1,1 | awk '{ line[NR] = $0; time[NR] = $1 }
    END { for (i = 1; i <= NR; i++) if (time[i] > time[NR] - 3 * 86400) print line[i] }'
}

# Prints the files with which a command has seen a server run.
zkr_remembered_configurations() {
  zkr_note_parents | while read -r parent; do
    for folder in "$parent"/zk-notes-*; do
      if zkr_is_own_folder "$folder"; then cat "$folder/configuration" 2>/dev/null; fi
    done
  done
}

# If this fails, a command on the stopped server asks for CONF.
zkr_remember_configuration() { zkr_remembered_configurations | grep -qxF "$conf" || zkr_append configuration "$conf"; }
