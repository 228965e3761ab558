#!/bin/bash
# Another site, which knows only one host, adopts the cluster. The hosts then refuse the first site's change, until it takes the cluster back.
# state: 3+1
# deadline: 10

# second_site WORD...
second_site() { in_lab timeout --foreground "$STEP_LIMIT" "$EASEL" --state "$WORK/site-2" "$@"; }

second_site site init --name second --content "$WORK/site/content"
# shellcheck disable=SC2154 # of the lab
second_site adopt cluster "$CLUSTER" --via "lab1=$(lab_address lab1)" --host-key "lab1=$LAB_HOST_KEY_lab1" --user root \
  --ssh-config "$LAB_SSH_CONFIG_UNKNOWN" --yes --wait
equal "the adopted cluster's phase" "$(second_site get cluster "$CLUSTER" -o json | jq -r .status.phase)" Running
second_site cordon lab4 --yes --wait
cordon_is lab4 true
not easel uncordon lab4 --yes --wait 2>&1 | has "site (second)"
cordon_is lab4 true

easel adopt cluster "$CLUSTER" --via lab1 --yes --wait
easel uncordon lab4 --yes --wait
not second_site cordon lab4 --yes --wait 2>&1 | has "site (lab)"
members_are 3 1 "$FIRST"
