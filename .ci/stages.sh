# shellcheck shell=bash
# Runs stages with deadlines, and records each result with the tree that it is of.

record=${STAGE_RECORD:-.build/stages.tsv}
total_minutes=$((7 * 24 * 60))
stages=()
declare -A deadlines=() targets=() companions=()

# stage NAME MINUTES TARGET...: defines a stage. Its targets run in parallel.
stage() { stages+=("$1") deadlines[$1]=$2 targets[$1]=${*:3}; }
# meanwhile STAGE TARGET: prepares a later stage beside this one. The later stage repeats what fails here.
meanwhile() { companions[$1]=$2; }

# The hash of the working tree, with changes that are not committed.
tree() {
  local index
  index=$(mktemp -u)
  GIT_INDEX_FILE=$index git add --all && GIT_INDEX_FILE=$index git write-tree
  rm -f "$index"
}

has_passed() { [[ $(awk -v tree="$1" -v name="$2" '$1 == tree && $2 == name {last = $3} END {print last}' "$record") == passed ]]; }

# run_stage NAME: sets `result`.
run_stage() {
  local limit=$((deadlines[$1] * 60)) remaining=$((total_minutes * 60 - SECONDS)) began=$SECONDS status=0 target pid pids=()
  ((limit <= remaining)) || limit=$remaining
  ((limit > 0)) || limit=1 # 0 would disable the timeout
  echo "== $1: make ${targets[$1]}"
  # timeout signals its whole process group.
  if [[ -n ${companions[$1]:-} ]]; then timeout "$limit" nice -n 19 make "${companions[$1]}" >"$record.companion" 2>&1 & fi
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

# run_stages --resume|--fail-fast NAME...
run_stages() {
  local mode=$1 name tree began result summary=() status=0
  shift
  for name in "$@"; do
    [[ -n ${targets[$name]:-} ]] || { echo "there is no stage \"$name\"; choose from: ${stages[*]}" >&2; return 2; }
  done
  trap 'jobs -p | xargs -r kill 2>/dev/null; wait; exit 130' INT TERM
  mkdir -p "${record%/*}" && touch "$record"
  for name in "$@"; do
    tree=$(tree) began=$SECONDS
    if [[ $mode == --resume ]] && has_passed "$tree" "$name"; then
      result="passed before"
    else
      run_stage "$name"
      printf '%s\t%s\t%s\t%d\t%s\n' "$tree" "$name" "$result" $((SECONDS - began)) "$(date -u +%FT%TZ)" >>"$record"
    fi
    summary+=("$(printf '%-14s %3d:%02d  %s' "$name" $(((SECONDS - began) / 60)) $(((SECONDS - began) % 60)) "$result")")
    [[ $result == passed* ]] || status=1
    [[ $status == 0 || $mode == --resume ]] || break
  done
  printf '== stages of tree %.12s: %d:%02d in all\n' "$tree" $((SECONDS / 60)) $((SECONDS % 60))
  printf '%s\n' "${summary[@]}"
  return "$status"
}
