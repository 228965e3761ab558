#!/bin/bash
# with-registry.sh MIRROR COMMAND...: runs a command, or an exported function, while the mirror's registry accepts images at 127.0.0.1:5000.
# Both are alone in a network of their own.
set -euo pipefail
export out=$1
shift
cat >"$out/.work/registry.yml" <<END
version: 0.1
log: {level: error, accesslog: {disabled: true}}
storage: {filesystem: {rootdirectory: $out/registry}}
http: {addr: "127.0.0.1:5000"}
END
# shellcheck disable=SC2016 # expanded inside
unshare --net --pid --fork --kill-child bash -euo pipefail -c '
  ip link set lo up
  "$out/bin/docker-registry" serve "$out/.work/registry.yml" >"$out/.work/registry.log" 2>&1 &
  until curl -s -o /dev/null http://127.0.0.1:5000/v2/; do sleep 0.05; done
  "$@"' push "$@"
