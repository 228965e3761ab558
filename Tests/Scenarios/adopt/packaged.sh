#!/bin/bash
# A cluster of 3 + 1 with packages, its own pod network, an audit policy and patches is watched, and forgotten without a difference.
# state: kubeadm-packaged
# deadline: 10

record_contents
watched
healthy
easel backup cluster "$CLUSTER" --wait
easel check cluster "$CLUSTER"
forgotten_without_difference
