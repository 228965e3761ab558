# basics.sh: the checks and tools that every scenario has; sourced.
# shellcheck shell=bash disable=SC2034 # the scenarios use the variables
# shellcheck source=../../Lab/common.sh
. "$STEPS/../../Lab/common.sh"
# shellcheck source=../../Lab/network.sh
. "$LAB_DIR/network.sh"
# shellcheck source=../../Lab/mirror.sh
. "$LAB_DIR/mirror.sh"
# shellcheck source=../../Lab/requirements.sh
. "$LAB_DIR/requirements.sh"
# shellcheck source=../../Lab/build.sh
. "$LAB_DIR/build.sh"
WORK=$LAB_STATE/test
CLUSTER=edge
FIRST=v${LAB_VERSIONS[0]}
SECOND=v${LAB_VERSIONS[1]}
BUSYBOX=registry.k8s.io/e2e-test-images/busybox:1.29-4
# Seconds that one command of Easel may take.
STEP_LIMIT=900

fail() { echo "    $*" >&2; return 1; }
equal() { [[ $2 == "$3" ]] || fail "$1 is '$2', not '$3'"; }

# not COMMAND...: the command fails. A line that begins with `!` would never end a scenario.
not() {
  local status=0
  "$@" || status=$?
  ((status != 0)) || fail "this has succeeded: $*" || return 1
  [[ ! $status =~ ^(124|126|127)$ ]] || fail "this has not run to its end: $*"
}
# exits STATUS COMMAND...: prints its output together with its errors.
exits() {
  local status=0
  "${@:2}" 2>&1 || status=$?
  equal "the exit status of '${*:2}'" "$status" "$1"
}
# has PATTERN: the standard input has a line with this text of Easel's.
has() {
  local text
  text=$(cat)
  grep -E -e "$1" <<<"$text" || fail "no '$1' in: $(tail -n 30 <<<"$text")"
}
# lacks PATTERN: the standard input has no such line.
lacks() { ! grep -E -e "$1" || fail "that has '$1'"; }
# says PATTERN COMMAND...: whether the command succeeds or not.
says() { { "${@:2}" 2>&1 || true; } | has "$1"; }
# contains STRING: the standard input has this text of another program's.
contains() {
  local text
  text=$(cat)
  grep -qF -e "$1" <<<"$text" || fail "no '$1' in: $(tail -n 30 <<<"$text")"
}

# eventually SECONDS WHAT COMMAND...: polls until the command succeeds. If it does not, its last output is shown.
# The pauses grow from half a second to three, as the polls take the processors from the cluster.
eventually() {
  local limit=$((SECONDS + $1)) what=$2 output=$WORK/attempt.$BASHPID.${#FUNCNAME[@]} tenths=5
  shift 2
  until "$@" >"$output" 2>&1; do
    ((SECONDS < limit)) || { tail -n 20 "$output" >&2; fail "$what did not happen in time"; return 1; }
    sleep "$((tenths / 10)).$((tenths % 10))"
    tenths=$((tenths < 30 ? tenths + 1 : 30))
  done
  rm -f "$output"
}

# serve NAME COMMAND...: runs a server in the lab's network, in place of an earlier one of that name. It can start hosts.
serve() {
  while end_recorded "$WORK/$1.pid" KILL; do sleep 0.1; done
  PYTHONDONTWRITEBYTECODE=1 nsenter "--net=/run/netns/$LAB_NETNS" "${@:2}" </dev/null >>"$WORK/$1.log" 2>&1 &
  record_process $! "$WORK/$1.pid"
  disown
}
end_server() { end_recorded "$WORK/$1.pid" KILL || fail "$1 was not running"; }

attach() {
  # shellcheck source=/dev/null
  . "$LAB_STATE/lab-env"
  KUBECTL=$LAB_MIRROR/files/dl.k8s.io/release/$FIRST/bin/linux/$(dpkg --print-architecture)/kubectl
  export XDG_CONFIG_HOME=$WORK/config
}
start_lab() {
  "$LAB_DIR/lab.sh" up
  attach
  [[ -e $XDG_CONFIG_HOME/easel/sources.yaml ]] || install -D -m 0644 "$LAB_SOURCES" "$XDG_CONFIG_HOME/easel/sources.yaml"
}
