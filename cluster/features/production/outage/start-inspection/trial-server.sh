# shellcheck shell=sh
# shellcheck disable=SC2154 # trial.ts sets java, flags and the other variables.
# shellcheck disable=SC2016 # The inner shell expands these variables.
# Starts an empty server without peers in a temporary folder, reports its answer and its output, and removes both.

# run_java ARGUMENT... If memory runs short, the kernel ends this process first.
run_java() {
  as_server env -i sh -c 'echo 1000 >/proc/self/oom_score_adj; cd "$0" && echo $$ >pid && exec "$@"' "$trial" \
    "$(command -v timeout)" -s KILL "$seconds_max" "$java" "$@"
}

end_trial() {
  ! kill -0 "$runner" || as_server sh -c 'read -r p <"$0/pid" && { kill -KILL "-$p" || kill -KILL "$p"; }' "$trial"
  wait "$runner"
  exit_code=$?
  rm -rf "$trial"
}

# The JVM only reserves the heap of the next start, and touches none of it. The server then gets a small one.
start_trial() {
  set -f && IFS=$newline
  # shellcheck disable=SC2086 # Each line is an argument.
  { [ -z "$size_flags" ] || run_java $size_flags -version; } && run_java $flags "-Djava.io.tmpdir=$trial" "$main_class" "$trial/zoo.cfg"
}

run_trial() {
  command -v timeout >/dev/null && command -v bash >/dev/null || return 0
  trial=$(mktemp -d "$parent/muster-trial.XXXXXX" || mktemp -d /dev/shm/muster-trial.XXXXXX) || return 0
  mkdir "$trial/version-2" && echo 1 >"$trial/myid"
  printf '%s\ndataDir=%s\n' "$configuration" "$trial" >"$trial/zoo.cfg"
  printf '%s\n' "$log4j" >"$trial/log4j.properties"
  printf '%s\n' "$logback" >"$trial/logback.xml"
  # shellcheck disable=SC2094 # The second descriptor reads the output after its folder has been removed.
  exec 8>"$trial/output" 9<"$trial/output"
  chown -R "$user_id" "$trial"
  (start_trial) >&8 2>&1 &
  runner=$! answer=''
  trap 'end_trial; exit 1' HUP INT TERM PIPE
  while kill -0 "$runner" && [ "$answer" = "${answer#*Mode: }" ]; do
    sleep 0.15 || sleep 1
    # Other threads can keep the process alive.
    if grep -Eq 'Thread.*main.* died|Exception in thread "main"' /dev/fd/9; then answer=died && break; fi
    answer=$(has_timeout=yes ask 127.0.0.1 "$port")
  done
  end_trial
  record answer echo "$answer"
  record exitCode echo "$exit_code"
  record output head -c 16384 <&9
}
