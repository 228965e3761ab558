#!/bin/bash
# machine.sh deploy HOST IMAGE NAME: boots a lab host from the image's folder, with standard input as cloud-init's user data.
# machine.sh power-cut HOST: ends it and takes its link down. machine.sh release HOST: also wipes its disk.
set -euo pipefail
for part in common cgroups network hosts; do
  # shellcheck source=/dev/null
  . "$(dirname "$0")/../$part.sh"
done
host=$2 dir=$(lab_host_dir "$2")
if [[ $1 == deploy ]]; then
  seed=$dir/root/var/lib/cloud/seed/nocloud
  mkdir -p "$dir"
  echo "$3" >"$dir/base"
  host_tree "$host"
  mkdir -p "$seed"
  cat >"$seed/user-data"
  printf 'instance-id: %s\nlocal-hostname: %s\n' "$4" "$4" >"$seed/meta-data"
  host_start "$host"
else
  host_stop "$host"
  host_network_down "$host"
  [[ $1 != release ]] || host_remove "$host"
fi
