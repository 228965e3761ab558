#!/bin/bash
# That box after an update from a stick, by keys, to the next Kubernetes with a single reboot.
# state: box-cluster
# deadline: 90

build() {
  boots=$(boots_of box1)
  define 2 "$SECOND"
  forge 2 --no-installer
  add_update 2
  open_clusters
  press box1 u
  see box1 'shop-os@2 Kubernetes'
  press box1 C-n
  plan_says 'cannot go back'
  confirm_plan Upgrade
  see box1 "upgrade cluster $CLUSTER Running" 120
  ends_as Succeeded
  is_blessed box1 shop-os@2
  equal "the reboots of box1" $(($(boots_of box1) - boots)) 1
  equal "the kubelets" "$(kubectl get nodes --no-headers | awk '{ print $5 }' | sort -u)" "$SECOND"
  data_survived
}
