#!/bin/bash
# A worker joins with the settings, an upgrade keeps them, and control planes join with them afterwards.
# state: all-settings
# deadline: 20

# lab4 has the newer containerd.
change '.pools = [{name: "workers", replicas: 1, hosts: ["lab4"]}]'
members_are 1 1 "$FIRST"
node_has_settings lab4

edited_by_hand lab4 /var/lib/kubelet/config.yaml upgrade cluster "$CLUSTER" --version "$SECOND"
easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait
members_are 1 1 "$SECOND"
edit_is_saved lab4 /var/lib/kubelet/config.yaml
node_has_settings lab1
node_has_settings lab4
control_planes_have_settings

easel scale cluster "$CLUSTER" --control-plane 3 --yes --wait
members_are 3 1 "$SECOND"
control_planes_have_settings
service_resolves lab3
