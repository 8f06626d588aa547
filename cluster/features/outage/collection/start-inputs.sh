# Tells which files have changed since the server started, and finds those of a start that cannot be traced.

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
  for path; do path_parts "$path"; done | sort -u | tr '\n' '\000' | xargs -0 stat -c '%Z %Y %F' | (
    while read -r changed modified kind; do
      [ "$changed" -gt "$started" ] || continue
      [ "$kind" = directory ] || exit 0
      [ -n "$container" ] || [ "$changed" -le "$modified" ] || exit 0
    done
    exit 1
  )
}

# is_any_edited LINES tests all paths with one call of `stat`.
is_any_edited() { (set -f && IFS=$newline && set -- $1 && unset IFS && is_edited "$@"); }

edited_among() {
  ! is_any_edited "$1" || printf '%s\n' "$1" | while IFS= read -r entry; do [ -z "$entry" ] || ! is_edited "$entry" || printf '%s\n' "$entry"; done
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
  { echo "$process_key $pid $started $1" && stat -Lc '%a %u %g' "$1"; ${2:-cat} "$1"; } | sha256sum | cut -c 1-32
}

# has_changed PATH [FILTER] is false for a file that was rewritten with what an earlier check saw in use.
has_changed() {
  digest=$(fingerprint "$@")
  if is_edited "$1" || may_be_removed "$1"; then
    case " $known_inputs " in *" ${digest:-none} "*) ;; *) return 0 ;; esac
  fi
  fingerprints="$fingerprints $digest"
  return 1
}

is_listed() { case $newline$2$newline in *"$newline$1$newline"*) ;; *) return 1 ;; esac; }

add_edited() { is_listed "$1" "$edited" || edited=$edited$newline$1; }

# Muster cannot tell what a change of this file does.
add_untested() { add_edited "$1"; is_listed "$1" "$untested" || untested=$untested$newline$1; }

# paths_in TEXT prints the absolute paths in a text, with the variables of the server's process and of the text itself.
paths_in() {
  variables=$(printf '%s\n' "$1" | sed -En "s/^[[:space:]]*(export +)?([A-Za-z0-9_]+)=[\"']?([$][{][A-Za-z0-9_]+:[-=])?(\/[A-Za-z0-9_.\/-]*).*/\2=\4/p"
    printf '%s\n' "$process_environment" | grep -E '^[A-Za-z0-9_]+=/[A-Za-z0-9_./-]*$')
  printf '%s\n' "$1" | tr -d "\"'" |
    sed -E "$(printf '%s\n' "$variables" | sed -En 's#^([^=]+)=(.*)#s,[$][{]\1[}]|[$]\1\\b,\2,g#p')" |
    tr '=:;,()`<>|& \t' '\n\n\n\n\n\n\n\n\n\n\n\n\n' | sed -En 's#^[-@+!]*(/[^$%]*)$#\1#p' | sort -u
}

# The names of the files that a script sources from a folder which only its own commands know.
sourced_names() { sed -En 's#.*(^|[;&[:space:]])(\.|source)[[:space:]][^;&|]*[$`][^;&|]*/([A-Za-z0-9_.-]+)["[:space:];]*$#\3#p' "$1"; }

# named_inputs TEXT [DEPTH] prints the files that a text names, and those that they name in turn.
named_inputs() {
  for file in $(paths_in "$1"); do
    case $file in
      /dev/* | /proc/* | /sys/* | /run/* | /var/run/* | /var/lock/* | /var/log/* | *.log | *.out | *.pid | *[*?]*) continue ;;
      "${data_dir:-/dev}"/* | "${data_log_dir:-/dev}"/*) continue ;;
    esac
    # Reading a pipe would block, and a file that the server has open is its output, unless it is a jar.
    [ -f "$file" ] || [ ! -e "$file" ] || continue
    case $file in *.jar) ;; *) ! is_listed "$file" "$descriptors" || continue ;; esac
    [ "${file%/*}" != /tmp ] || [ -e "$file" ] || continue
    # An update replaces the system's programs and shell libraries at any time.
    case $file in *functions) continue ;; /bin/* | /sbin/* | /usr/bin/* | /usr/sbin/*) [ ! -x "$file" ] || grep -Iiq zoo "$file" || continue ;; esac
    logical "$file" / && echo
    [ "${2:-0}" -lt 3 ] && [ -f "$file" ] && ! is_judged "$file" && grep -Iq . "$file" || continue
    (
      beside=
      for name in $(sourced_names "$file"); do
        for folder in "${file%/*}" "${file%/*}/../conf" "${config%/*}"; do [ ! -f "$folder/$name" ] || beside="$beside $folder/$name"; done
      done
      named_inputs "$(head -c 65536 "$file" | grep -Ev '^[[:space:]]*(#|echo [^$]*$)')$beside" $((${2:-0} + 1))
    )
  done
}

# An entry point or a supervisor may copy a mounted file, such as one of a ConfigMap, into the configuration.
mounted_inputs() {
  [ -n "$container" ] || return 0
  cut -d ' ' -f 5 "/proc/$pid/mountinfo" | grep -Ev '^/(dev|proc|sys|etc/(hosts|hostname|resolv.conf)$)|/secrets/.*serviceaccount|containerenv$' |
    while read -r point; do if [ -f "$point" ]; then echo "$point"; elif [ -L "$point/..data" ]; then ls -d "$point"/*; fi; done
}

# A mount of a single file keeps showing it after an editor has replaced it on the host.
# `mounted_files` has what the container's platform reads from the host instead.
check_mounts() {
  stale=$(sed -n 's|^[^ ]* [^ ]* [^ ]* [^ ]*//deleted \([^ ]*\) .*|\1|p' "/proc/$pid/mountinfo")
  print_list staleMounts "$stale"
  while read -r content bits owner_id owner_group file; do
    [ -n "$file" ] || continue
    stale=$(lines_not_in "$stale" "$file")
    [ "$content" = same ] || [ "$file" = "${config_text:+$config}" ] || add_untested "$file"
    case $owner_id:,$other_groups, in "$user_id":*) bits=$((bits >> 6)) ;; *,"$owner_group",*) bits=$((bits >> 3)) ;; esac
    [ $((bits & 4)) -ne 0 ] || [ "$user_id" -eq 0 ] || unusable=$unusable$newline$file
  done <<END
$mounted_files
END
  for file in $stale; do if is_judged "$file"; then add_untested "$file"; fi; done
}

# A mistake in the log settings does not stop a server.
is_log_setting() { case ${1##*/} in log4j*.* | logback*.xml | configuration.xsl) ;; *) return 1 ;; esac; }

# The command lines and the files of the processes that have started the server.
ancestor_text() {
  ancestor=$pid
  while ancestor=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$ancestor/status") && [ "${ancestor:-0}" -gt 0 ]; do
    case $(program_of "$ancestor") in *.sh | sh | bash | dash | run | su | sudo | runuser | *entrypoint*) arguments_of "$ancestor" ;; *) break ;; esac
  done
  (find_supervisor_file && case $supervisor in /*) echo "$supervisor" ;; esac)
}

# Reads paths from its input, and must run in the current shell.
check_opaque_inputs() {
  while IFS= read -r input; do
    if [ -z "$input" ] || is_log_setting "$input" || is_judged "$input" || is_listed "$input" "$unusable"; then continue; fi
    judged=$judged$newline$input
    if [ -e "$input" ] && [ ! -r "$input" ]; then unread_inputs=$unread_inputs$newline$input; fi
    if has_changed "$input"; then add_untested "$input"; fi
  done
}

is_judged() {
  printf '%s\n' "$judged" | (while IFS= read -r known; do [ "$known" != "$1" ] && [ ! "$known" -ef "$1" ] || exit 0; done; exit 1)
}
