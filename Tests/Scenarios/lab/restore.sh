#!/bin/bash
# The cluster grows to three control planes. It is restored from a backup and recovered from a lost quorum, both under kills, and its
# deletion leaves clean hosts.
# state: air-gap
# deadline: 20
# groups: short

easel scale cluster "$CLUSTER" --control-plane 3 --yes --wait
members_are 3 1 "$FIRST"
settings_hold
easel backup cluster "$CLUSTER" --from "$(machine_on lab3)" --wait
on lab3 test -s "/var/lib/easel-backup/$(newest_backup)/etcd.db"

restored "$FIRST" 3 1
recovered "$FIRST" 1
deleted
