#!/bin/bash
# One of three members has its data moved by hand. That can be accepted, refuses a restore, and can be moved back.
# state: 3+1
# deadline: 15

automation_on
etcd_moved
easel accept changes "$CLUSTER" --item etcd.yaml --yes --wait
healthy
easel backup cluster "$CLUSTER" --from "$(machine_on lab1)" --wait
refused /srv/etcd restore cluster "$CLUSTER"
with_etcd_stopped lab1 "rm -r /var/lib/etcd/member && mv /srv/etcd/member /var/lib/etcd/ && sed -i 's|/srv/etcd|/var/lib/etcd|' $MANIFESTS/etcd.yaml"
easel accept changes "$CLUSTER" --yes --wait
has_data after-move
healthy
