#!/bin/bash
# etcd's data was moved by hand. No repair points it at the old data, unless it is forced, and a restore then brings the newer data back.
# state: one-node
# deadline: 20

automation_on
etcd_moved

# The usual way to stop a static pod.
on lab1 mv "$MANIFESTS/etcd.yaml" /root/
noticed "etcd.yaml is missing"
left_alone
easel repair cluster "$CLUSTER" --yes --wait
has_data after-move
diagnosed Mismatch /srv/etcd

easel repair cluster "$CLUSTER" --item etcd.yaml --force --dry-run | tr -s ' \n' ' ' | has "loses all that was written"
easel repair cluster "$CLUSTER" --item etcd.yaml --force --yes --wait
diagnosed Mismatch "revision fell"
lacks_data after-move
easel restore cluster "$CLUSTER" --yes --wait
has_data after-move
on lab1 rm -r /srv/etcd
healthy
