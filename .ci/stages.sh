# shellcheck shell=bash
# Runs stages with deadlines, and prints their times when the script exits.

total_minutes=88
declare -A stage_pids=()
stage_directory=$(mktemp -d)
: >"$stage_directory/times"

# start NAME MINUTES COMMAND...: starts a stage in the background.
start() {
  local name=$1 limit=$(($2 * 60)) remaining=$((total_minutes * 60 - SECONDS)) began=$SECONDS
  shift 2
  ((limit <= remaining)) || limit=$remaining
  ((limit > 0)) || limit=1 # 0 would disable the timeout
  (
    # timeout signals its whole process group.
    trap 'jobs -p | xargs -r kill 2>/dev/null; exit 143' TERM
    timeout --kill-after=30 "$limit" "$@" &
    status=0 result=passed
    wait $! || { status=$? result=failed; }
    elapsed=$((SECONDS - began))
    ((status == 0 || elapsed < limit)) || result="timed out"
    printf '%-14s %3d:%02d  %s\n' "$name" $((elapsed / 60)) $((elapsed % 60)) "$result" | tee -a "$stage_directory/times"
    exit "$status"
  ) &
  stage_pids[$name]=$!
}

# finish NAME: waits for a stage, and returns its status.
finish() {
  local status=0
  wait "${stage_pids[$1]}" || status=$?
  unset "stage_pids[$1]"
  return "$status"
}

# stage NAME MINUTES COMMAND...: runs a stage.
stage() {
  echo "== ${*:3}"
  start "$@"
  finish "$1"
}

print_times() {
  kill "${stage_pids[@]}" 2>/dev/null || true
  wait
  printf '== stages: %d:%02d in all\n' $((SECONDS / 60)) $((SECONDS % 60))
  cat "$stage_directory/times"
  rm -rf "$stage_directory"
}
trap print_times EXIT
