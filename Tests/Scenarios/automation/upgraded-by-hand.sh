#!/bin/bash
# A cluster that was upgraded with kubeadm is not downgraded, and Easel can finish that upgrade. A delete then removes the baseline.
# state: one-node
# deadline: 15

automation_on
upgraded_by_hand
easel delete cluster "$CLUSTER" --yes --wait
on lab1 test ! -e /var/lib/easel-baseline
