#!/bin/bash
# New agents use the baselines of a cluster that 383e6d72 has created. It is repaired and upgraded, and gets the newer packet filter rules.
# state: release-383e6d72
# deadline: 15

with_release 383e6d72 site_created
checked_by_new_agents

on "$(plane 1)" rm "$MANIFESTS/kube-controller-manager.yaml"
kubectl -n kube-system delete daemonset kube-proxy
diagnosed "Missing Missing"
repaired

easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait
members_are 1 1 "$SECOND"
on "$(plane 1)" iptables -S OUTPUT | contains easel-unanswered
healthy
data_is_kept
