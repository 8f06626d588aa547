# Adds logs to the archive without their secrets, and with the same line numbers.
#
# A tar header needs the size first, and there may be no room for a temporary file. Each log is therefore read three
# times: to find the lines that may have a secret, to measure the result, and to write it.

selected_lines_max=2000
known_secrets_max=20

# program_with REPLACEMENT prints `secret_program` for `sed -E`.
program_with() {
  printf '%s\n' "$secret_program" | sed "s/<NAME>/$(printf '\001')/g; s/<VALUE>/$(printf '\002')/g; s/<SECRET\([1-9]\)>/$1/g"
}

prepare_secret_filter() {
  removing_program=$(program_with '[removed]')
  marking_program=$(program_with "$(printf '\003')\\\\\\1$(printf '\004')")
  known_secrets=
  configuration=$(logical_lines "$config")
  # A host or a folder can have the same name as a password, and the diagnosis needs it.
  public_text=$name$newline$config$newline$(printf '%s\n' "$configuration" | grep -Ev -e "$secret_setting")
  learn_secrets "$configuration$newline${process_arguments-}"
}

# learn_secrets TEXT. A secret is also removed where it appears without its name, unless it could be a common word.
learn_secrets() {
  [ -n "$1" ] || return 0
  known_secrets=$({
    printf '%s\n' "$known_secrets"
    printf '%s\n' "$1" | sed -E "$marking_program" | tr -d '\001' | tr '\003' '\n' |
      sed -En "s/$(printf '\004').*//p" | sed -E "s/^\\\\?[\"']//; s/\\\\?[\"']?[,;]?\$//" |
      grep -E '^[^[:space:]]{8,200}$' | grep -E '[0-9]' | grep -E '[A-Za-z]' | sort -u |
      while IFS= read -r secret; do
        case $public_text$newline$known_secrets in (*"$secret"*) ;; (*) printf '%s\n' "$secret" ;; esac
      done
  } | grep . | head -n "$known_secrets_max")
}

# Prints the last bytes of the log on standard input. A line that was cut may have lost the name of its secret.
# A carriage return would hide the end of a line from the patterns.
read_log() {
  if [ "$log_start" -eq 0 ]; then head -c "$log_size"; else tail -c "+$log_start" | head -c "$log_size" | sed '1s/.*//'; fi |
    tr -d '\000\r'
}

# Reads a log, and chooses the lines to filter. Only a few lines of most logs can have a secret.
select_lines() {
  candidate_lines=$(read_log | { grep -anE -e "$secret_words|$secret_forms" || [ $? -eq 1 ] || echo failed; } | head -n "$selected_lines_max")
  if [ "$candidate_lines" = failed ] || [ "$(printf '%s\n' "$candidate_lines" | wc -l)" -ge "$selected_lines_max" ]; then
    selection="\\%$secret_words%bline$newline\\%$secret_forms%bline"
  else
    selection=$(printf '%s\n' "$candidate_lines" | sed -n 's/:.*/bline/p')
  fi
  learn_secrets "$(printf '%s\n' "$candidate_lines" | sed 's/^[0-9]*://')"
}

# Every user of the host can see the arguments of a process, so `sed` gets the known secrets through a pipe.
without_known_secrets() {
  {
    printf '%s\n' "$known_secrets" | sed 's/[][\\.*^$/]/\\&/g; s,.*,s/&/[removed]/g,' |
      if [ -r /dev/fd/4 ]; then sed -f /dev/fd/4 <&3; else cat <&3; fi 4<&0
  } 3<&0
}

filter_log() {
  if [ -n "$known_secrets" ]; then read_log | without_known_secrets; else read_log; fi |
    sed -E -e "$selection${newline}b" -e "$removing_program"
}

measure_log() {
  size=$({ { filter_log || echo failed >&5; } | wc -c; } 5>&1)
  case $size in *failed*) return 1 ;; esac
  size=$((size + 0))
}

# add_filtered_file PATH BYTES. The file is opened first, so that each read gets the same file after a rotation.
# shellcheck disable=SC2094 # The file is only read.
add_filtered_file() { [ -f "$1" ] && [ -r "$1" ] && { add_open_log "$@"; } 4<"$1" 7<"$1" 8<"$1"; }

add_open_log() {
  measure_entry "$1" || return 1
  log_start=0 log_size=$size
  [ "$size" -le "$2" ] || log_start=$((size - $2 + 1)) log_size=$2
  select_lines <&4
  measure_log <&7 && add_output /logs filter_log <&8
}

print_journal() { printf '%s\n' "$journal"; }
filter_journal() { print_journal | filter_log; }

add_filtered_journal() {
  log_start=0 log_size=$(($(print_journal | wc -c))) entry=journal.log
  print_journal | { select_lines && print_journal | { measure_log && add_output /logs filter_journal; }; }
}
