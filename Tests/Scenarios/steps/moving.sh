# moving.sh: for scenarios in which hosts get other addresses; sourced.
# shellcheck shell=bash

# Hosts that have moved are found under their new addresses.
lab_address() { cat "$WORK/address-$1" 2>/dev/null || echo "10.79.0.2${1#lab}"; }
on() { in_lab ssh -F "$LAB_SSH_CONFIG" -o BatchMode=yes -o ConnectTimeout=5 -o "HostName=$(lab_address "$1")" -o "HostKeyAlias=10.79.0.2${1#lab}" "$@"; }
node_address_is() { equal "the address of node $1" "$(kubectl get node "$1" -o 'jsonpath={.status.addresses[0].address}')" "$2"; }

# move HOST ADDRESS
move() {
  on "$1" "systemd-run -q --on-active=1 --timer-property=AccuracySec=1ms sh -c 'ip address del $(lab_address "$1")/24 dev eth0;
    ip address add $2/24 dev eth0; ip route replace default via $LAB_GATEWAY'" && echo "$2" >"$WORK/address-$1" &&
    eventually 30 "$1 at $2" on "$1" true
}
