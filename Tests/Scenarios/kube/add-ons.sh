#!/bin/bash
# The agent in the cluster installs, upgrades, repairs and removes add-ons.
# deadline: 30
# real: two API servers with Debian's etcd; Helm and kubectl
# stand-ins: the status of workloads, as no pod runs

"$LAB_DIR/kube-test.sh" python3 -m unittest discover --start-directory "$LAB_CHECKOUT/Tests/AddOns"
