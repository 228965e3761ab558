#!/bin/bash
# play.sh run|build|evidence|shell FILE...: loads the files of a state and of its ancestors, oldest first. Started by sandbox.sh.
#
# `run` boots that state and plays the last file, a scenario. `build` boots the parent of the last state, and calls its function `build`.
# Any command that fails ends them. `evidence` prints the logs of the lab as it is, and `shell` opens a shell with the steps.
# shellcheck disable=SC1090 # the files are arguments
set -euo pipefail
SCENARIOS=$(cd "$(dirname "$0")" && pwd)
export STEPS=$SCENARIOS/steps
mode=$1
shift

# Prints each line of a scenario, and of a state's functions, before it runs. The last one is where it has failed.
trace() {
  [[ $BASH_SUBSHELL == 0 && ${FUNCNAME[1]} =~ ^(source|build|resume)$ && ${BASH_SOURCE[1]} != */steps/* ]] || return 0
  local place=${BASH_SOURCE[1]#"$SCENARIOS"/}:${BASH_LINENO[0]} line
  [[ $place != "${traced:-}" ]] || return 0
  traced=$place
  line=$(sed -n "${BASH_LINENO[0]}s/^ *//p" "${BASH_SOURCE[1]}")
  [[ $line == *'() {' ]] || echo "==> $((EPOCHSECONDS - SCENARIO_STARTED)) s $place: $line" >&5
}

case $mode in
  run | build)
    exec 5>&1
    played=${*: -1}
    ancestors=("${@:1:$#-1}")
    for file in "${ancestors[@]}"; do . "$file"; done
    if [[ $mode == build && ${#ancestors[@]} == 0 ]]; then . "$played"; fi
    # shellcheck source=steps/basics.sh
    if [[ $mode == run && ${#ancestors[@]} == 0 ]]; then . "$STEPS/basics.sh"; else start_lab; fi
    trap - EXIT
    set -o functrace
    trap trace DEBUG
    if ((${#ancestors[@]} > 0)); then
      resume
      echo "restored in $((EPOCHSECONDS - SCENARIO_STARTED)) s"
    fi
    . "$played"
    if [[ $mode == build ]]; then
      build
      suspend_lab
    fi
    [[ ! -e $WORK/crash ]] || fail "$(<"$WORK/crash")"
    ;;
  evidence)
    set +e
    for file in "$@"; do . "$file"; done
    attach
    find "$WORK" -maxdepth 2 -type f -size -20M ! -perm -u+x -printf '%P\0' | tar -C "$WORK" --null -T - -czf "$EVIDENCE/files.tar.gz"
    show_logs
    ;;
  shell)
    for file in "$@"; do . "$file"; done
    attach
    set +eu
    while read -erp 'lab> ' line; do eval "$line"; done
    ;;
esac
