# shellcheck shell=bash
# Runs stages with deadlines, until one fails.

total_minutes=88
stages=()
declare -A deadlines=() targets=() companions=()

# stage NAME MINUTES TARGET...: defines a stage. Its targets run in parallel.
stage() { stages+=("$1") deadlines[$1]=$2 targets[$1]=${*:3}; }
# meanwhile STAGE TARGET: prepares a later stage beside this one. The later stage repeats what fails here.
meanwhile() { companions[$1]=$2; }

# run_stage NAME: sets `result`.
run_stage() {
  local limit=$((deadlines[$1] * 60)) remaining=$((total_minutes * 60 - SECONDS)) began=$SECONDS status=0 target pid pids=()
  ((limit <= remaining)) || limit=$remaining
  ((limit > 0)) || limit=1 # 0 would disable the timeout
  echo "== $1: make ${targets[$1]}"
  # timeout signals its whole process group.
  if [[ -n ${companions[$1]:-} ]]; then timeout "$limit" nice -n 19 make "${companions[$1]}" >.build/companion.log 2>&1 & fi
  for target in ${targets[$1]}; do
    timeout --kill-after=30 "$limit" make "$target" &
    pids+=($!)
  done
  for pid in "${pids[@]}"; do wait "$pid" || status=$?; done
  wait
  result=passed
  ((status == 0)) || result=failed
  ((status == 0 || SECONDS - began < limit)) || result=timed-out
}

# run_stages NAME...
run_stages() {
  local name began result summary=()
  for name in "$@"; do
    [[ -n ${targets[$name]:-} ]] || { echo "there is no stage \"$name\"; choose from: ${stages[*]}" >&2; return 2; }
  done
  trap 'jobs -p | xargs -r kill 2>/dev/null; wait; exit 130' INT TERM
  mkdir -p .build
  for name in "$@"; do
    began=$SECONDS
    run_stage "$name"
    summary+=("$(printf '%-14s %3d:%02d  %s' "$name" $(((SECONDS - began) / 60)) $(((SECONDS - began) % 60)) "$result")")
    [[ $result == passed ]] || break
  done
  printf '== stages: %d:%02d in all\n' $((SECONDS / 60)) $((SECONDS % 60))
  printf '%s\n' "${summary[@]}"
  [[ $result == passed ]]
}
