#!/bin/bash
# A cluster without a named version gets the last of them.
# state: versions
# deadline: 10

easel create cluster "$CLUSTER" --workers 1 --yes --wait
save_kubeconfig
make_secret kept
works_at "v${LAB_VERSIONS[-1]}"
