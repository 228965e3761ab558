#!/bin/bash
# 324f2b8 adds the hosts and f52f45e creates a cluster. This build restores that site, and backs up, upgrades and deletes the cluster, with
# no manual step.
# state: release-f52f45e
# deadline: 20

with_release 324f2b8 easel site init --name lab
with_release 324f2b8 add_hosts --site-key
# sudo on lab3 asks for a password, which nobody types from here on.
with_release f52f45e easel create cluster "$CLUSTER" --control-plane 1 --control-plane-hosts lab3 --workers 1 --worker-hosts lab4 \
  --version "$FIRST" --yes --wait
with_release f52f45e members_are 1 1 "$FIRST"
with_release f52f45e agents_are 0.1.0 "${LAB_HOSTS[@]}"

drained_after_restore "$FIRST"
# The agents of 324f2b8 cannot send files.
easel backup cluster "$CLUSTER" --wait
backed_up

# As on a host that has fallen back to an older image: the upgrade must notice it.
install_agent "$LAB_CACHE/release-324f2b8/easel-agent" lab3
eventually 60 "the old agent" runs_agent 0.1.0 lab3
easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait
members_are 1 1 "$SECOND"
agents_are "$(agent_build "$EASEL-agent")" lab3 lab4
agents_are 0.1.0 lab1 lab2
easel host upgrade --all --yes --wait
agents_are "$(agent_build "$EASEL-agent")" "${LAB_HOSTS[@]}"
deleted
