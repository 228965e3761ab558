#!/bin/bash
# The cluster of 3 + 1 with packages is managed without a restart of a pod, and then upgraded and scaled, while its application answers.
# A new control plane gets its audit policy and its patches. Its settings survive all that and a restore.
# state: kubeadm-packaged
# deadline: 20
# load: all

containers() { admin get pods -A -o json | jq -r '.items[] | select(.metadata.namespace != "easel-check") | .status.containerStatuses[]?.containerID' | sort; }

watched
repairs_off
ask_shop_from_now
containers >"$WORK/containers"
easel adopt cluster "$CLUSTER" --manage --patches /etc/kubernetes/patches --yes --wait
healthy
equal "the containers that have ended" "$(comm -23 "$WORK/containers" <(containers))" ""
settings_survive lab1 lab2 lab3 lab4

easel content pull "$SECOND"
easel check upgrade "$CLUSTER" --version "$SECOND"
easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait
members_are 3 1 "$SECOND"
settings_survive lab1 lab2 lab3 lab4

easel host add lab5 --ssh-config "$LAB_SSH_CONFIG" --yes --wait
easel scale cluster "$CLUSTER" --workers 2 --yes --wait
members_are 3 2 "$SECOND"
settings_survive lab5
shop_has_always_answered

write_data before
easel backup cluster "$CLUSTER" --wait
write_data later
easel restore cluster "$CLUSTER" --from "$(newest_backup)" --yes --wait
has_data before
lacks_data later
eventually 120 "an answer of the application" shop_answers
settings_survive lab1 lab2 lab3 lab4 lab5
equal "the label of lab4" "$(admin get node lab4 -o 'jsonpath={.metadata.labels.rack}')" r1
equal "the taint of lab4" "$(admin get node lab4 -o 'jsonpath={.spec.taints[*].value}')" lyon
healthy
