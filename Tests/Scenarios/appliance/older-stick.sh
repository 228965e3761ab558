#!/bin/bash
# A box from an older stick is updated, with a single reboot, on its way to becoming a control plane of the next Kubernetes.
# state: box
# deadline: 60

boots=$(boots_of box1)
define 2 "$SECOND"
forge 2 --no-installer
add_update 2
easel create cluster "$CLUSTER" --image shop-os@2 --profile kubeadm --yes
ends_as Succeeded

is_blessed box1 shop-os@2
equal "the reboots of box1" $(($(boots_of box1) - boots)) 1
equal "the control plane" "$(kubectl get nodes --no-headers -l node-role.kubernetes.io/control-plane | awk '{ print $1, $2, $5 }')" "box1 Ready $SECOND"
data_written
