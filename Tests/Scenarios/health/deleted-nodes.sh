#!/bin/bash
# Deleted Node objects return with their role, labels and taints.
# state: 3+1
# deadline: 10

for node in lab3 lab4; do
  kubectl delete node $node
  diagnosed NodeNotReady $node
  repaired
done
equal "role and taint of lab3" "$(kubectl get nodes -l node-role.kubernetes.io/control-plane --field-selector metadata.name=lab3 \
  -o 'jsonpath={.items[*].spec.taints[*].key}')" node-role.kubernetes.io/control-plane
equal "label and taint of lab4" "$(kubectl get node lab4 -o 'jsonpath={.metadata.labels.rack} {.spec.taints[*].key}')" "r1 shop"
