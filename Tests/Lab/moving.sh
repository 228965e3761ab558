# moving.sh: for scenarios in which hosts get other addresses; sourced after scenario.sh.
# shellcheck shell=bash

# Hosts that have moved are found under their new addresses.
lab_address() { cat "$LAB_STATE/test/address-$1" 2>/dev/null || echo "10.79.0.2${1#lab}"; }
on() {
  local host=$1
  shift
  in_lab ssh -F "$LAB_SSH_CONFIG" -o BatchMode=yes -o ConnectTimeout=5 -o "HostName=$(lab_address "$host")" -o "HostKeyAlias=10.79.0.2${host#lab}" "$host" "$@"
}
node_address_is() { equal "the address of node $1" "$(kubectl get node "$1" -o 'jsonpath={.status.addresses[0].address}')" "$2"; }
