#!/bin/bash
# sandbox.sh SECONDS EVIDENCE FROM TO FILE...: plays the last file, after the files of its states, in the lab EASEL_LAB_ID.
# FROM is the saved state that it begins with, and TO the name under which the lab is saved afterwards; each is - for none.
#
# It has its own mounts and processes, so all that it has started ends with it, also when the runner is killed. Status 124 means that the
# seconds have passed. After a failure the folder EVIDENCE has the logs, and with SCENARIO_HOLD set the lab stays until this is ended.
set -euo pipefail
SCENARIOS=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=../Lab/common.sh
. "$SCENARIOS/../Lab/common.sh"
seconds=$1 evidence=$2 from=$3 to=$4
files=("${@:5}")
mode=run
[[ $to == - ]] || mode=build

isolate() {
  local folder
  for folder in /run/netns /run/systemd/nspawn /etc/netns; do
    mkdir -p "$folder"
    mount -t tmpfs -o mode=0755 tmpfs "$folder"
  done
  # Easel would keep the control sockets of ssh there, and two labs have the same site.
  unset XDG_RUNTIME_DIR
  [[ $from != - || $to != - ]] || return 0
  # A site remembers paths, so a state can be restored only where it was saved.
  export EASEL_LAB_MOUNT=$LAB_HOME/scenario-lab
  mkdir -p "$LAB_STATE" "$EASEL_LAB_MOUNT"
  mount --bind "$LAB_STATE" "$EASEL_LAB_MOUNT"
}

status=0
if [[ $$ == 1 ]]; then
  isolate
  timeout --kill-after 5 "$seconds" bash "$SCENARIOS/play.sh" "$mode" "${files[@]}" || status=$?
  ((status != 0)) || exit 0
  ((status != 137 || SECONDS < seconds)) || status=124
  if [[ -n ${EASEL_LAB_MOUNT:-} ]]; then
    [[ $mode == build ]] || unset 'files[-1]'
    EVIDENCE=$evidence timeout --kill-after 5 120 bash "$SCENARIOS/play.sh" evidence "${files[@]}" >"$evidence/logs.txt" 2>&1 || true
  fi
  if [[ -n ${SCENARIO_HOLD:-} ]]; then
    printf 'exec nsenter --target %s --mount --pid=/proc/%s/ns/pid_for_children env %s bash %q shell %s\n' "$SCENARIO_SANDBOX" "$SCENARIO_SANDBOX" \
      "$(printf '%q ' "EASEL=$EASEL" "EASEL_LAB_ID=$LAB_ID" "EASEL_LAB_MOUNT=${EASEL_LAB_MOUNT:-}")" "$SCENARIOS/play.sh" "${files[*]@Q}" \
      >"$evidence/shell.sh"
    sleep infinity
  fi
  exit "$status"
fi

export SCENARIO_STARTED=$EPOCHSECONDS
if [[ $from == - ]]; then "$LAB_DIR/lab.sh" down; else "$LAB_DIR/lab.sh" restore "$from"; fi
(
  export SCENARIO_SANDBOX=$BASHPID
  exec setpriv --pdeathsig KILL unshare --mount --pid --fork --kill-child --mount-proc bash "$0" "$@"
) || status=$?
if [[ $status == 0 && $mode == build ]]; then "$LAB_DIR/lab.sh" save "$to"; else "$LAB_DIR/lab.sh" down; fi
exit "$status"
