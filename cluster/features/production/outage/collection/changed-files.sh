# Tells whether the configuration and the credentials have changed since the server started.

# Unlike the modification time, the change time also shows a new owner, or an older file that was moved into place.
# A new entry sets both times of its folder, and a rename of the folder only the change time. So does a container's
# first write below a folder of its image.
is_edited() {
  path_parts "$1" | tr '\n' '\000' | xargs -0 stat -c '%Z %Y %F' | (
    while read -r changed modified kind; do
      [ "$changed" -gt "$started" ] || continue
      [ "$kind" = directory ] || exit 0
      [ -n "$container" ] || [ "$changed" -le "$modified" ] || exit 0
    done
    exit 1
  )
}

# A removed file has no time of its own.
may_be_removed() {
  [ ! -e "$1" ] || return 1
  existing=${1%/*}
  until [ -e "${existing:-/}" ]; do existing=${existing%/*}; done
  [ "$(stat -Lc %Z "${existing:-/}")" -gt "$started" ]
}

# The addresses in `auxv` are random and known only on this host, so the hash does not help to guess a password.
keyed_digest() { [ -z "$process_key" ] || { echo "$process_key $pid $started $1" && cat; } | sha256sum | cut -c 1-32; }

fingerprint() { { stat -Lc '%a %u %g' "$1"; cat "$1"; } | keyed_digest "$1"; }

# differs DIGEST IS_EDITED is false for an input that was rewritten with what an earlier check saw in use.
differs() {
  if [ -n "$2" ]; then case " $known_inputs " in *" ${1:-none} "*) ;; *) return 0 ;; esac; fi
  fingerprints="$fingerprints $1"
  return 1
}

# The fact that reports the result needs a name that `changeFact` in reported-changes.ts matches.
has_changed() { ! answers "$1" || differs "$(fingerprint "$1")" "$({ is_edited "$1" || may_be_removed "$1"; } && echo yes)"; }

is_unedited_copy() { answers "$2" && [ -f "$1" ] && [ -r "$1" ] && [ -f "$2" ] && ! is_edited "$2" && [ "$(cksum <"$1")" = "$(cksum <"$2")" ]; }

# is_as_read PATH RUNNING_PATH is true for a copy of the file that the process has read. After an upgrade has switched a
# link on the way to that file, the open jars show the former target.
is_as_read() {
  answers "$1" "$2" || return 1
  if [ "$1" != "$2" ] && is_unedited_copy "$1" "$2"; then return 0; fi
  for former in $(printf '%s\n' "$descriptors" | sed -En 's#(/libs?)?/[^/]*[.]jar$##p' | sort -u); do
    switched=$2
    while case $switched in /*/*) switched=${switched%/*} ;; *) false ;; esac; do
      if [ -L "$switched" ] && is_unedited_copy "$1" "$former${2#"$switched"}"; then return 0; fi
    done
  done
  return 1
}

# Prints the changed files that a setting names and that no check judges. An oracle's file changes while a server runs.
print_other_changes() {
  others=
  for named in $(logical_lines "$config" | sed -En '/^oraclePath/d; s|^[^=:[:space:]]+[=:[:space:]]+(/[^*?[:space:]]*)[[:space:]]*$|\1|p'); do
    case $newline$judged$newline in *"$newline$named$newline"* | *"$newline$(absolute "$named" /)$newline"*) continue ;; esac
    if { ! answers "$named" || [ -f "$named" ]; } && has_changed "$named" && ! is_as_read "$named" "$named"; then others=$others$newline$named; fi
  done
  print_list changedFiles "$others"
  # The collected configuration hides this value, so only an earlier check can show that it has stayed the same.
  super_user=$(logical_lines "$config" | grep -F .superDigest) || return 0
  if differs "$(echo "$super_user" | keyed_digest '')" "$edited"; then echo changedSecrets=superDigest; fi
}
