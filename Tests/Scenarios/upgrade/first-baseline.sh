#!/bin/bash
# New agents check a cluster that f395692d has created, and repair it from the baseline that they have found.
# state: release-f395692d
# deadline: 15

with_release f395692d site_created
checked_by_new_agents

on "$(plane 1)" rm "$MANIFESTS/kube-controller-manager.yaml"
kubectl -n kube-system delete daemonset kube-proxy
diagnosed "Missing Missing"
repaired
data_is_kept
