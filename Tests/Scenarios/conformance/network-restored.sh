#!/bin/bash
# The 45 tests of `sig-network` after the control plane was lost, and restored on another host.
# state: conformance
# deadline: 20

easel backup cluster "$CLUSTER" --wait
power_cut lab1
diagnosed HostDown lab1
easel restore cluster "$CLUSTER" --yes --wait
save_kubeconfig
conforms 45 4 '\[sig-network\]'
