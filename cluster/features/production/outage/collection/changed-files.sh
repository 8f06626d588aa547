# Tells whether the configuration and the credentials have changed since the server started.

# Prints each folder, link and file that the kernel visits on the way to a path.
path_parts() {
  visited= rest=$1 hops=0
  while [ -n "$rest" ] && [ "$hops" -lt 40 ]; do
    part=${rest%%/*}
    case $rest in */*) rest=${rest#*/} ;; *) rest= ;; esac
    case $part in '' | .) continue ;; ..) visited=${visited%/*} && continue ;; esac
    printf '%s\n' "$visited/$part"
    if [ ! -L "$visited/$part" ]; then visited=$visited/$part && continue; fi
    target=$(readlink "$visited/$part") hops=$((hops + 1))
    case $target in /*) visited= ;; esac
    rest=$target/$rest
  done
}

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
fingerprint() {
  [ -n "$process_key" ] || return 0
  { echo "$process_key $pid $started $1" && stat -Lc '%a %u %g' "$1"; cat "$1"; } | sha256sum | cut -c 1-32
}

# has_changed PATH is false for a file that was rewritten with what an earlier check saw in use.
has_changed() {
  digest=$(fingerprint "$1")
  if is_edited "$1" || may_be_removed "$1"; then
    case " $known_inputs " in *" ${digest:-none} "*) ;; *) return 0 ;; esac
  fi
  fingerprints="$fingerprints $digest"
  return 1
}
