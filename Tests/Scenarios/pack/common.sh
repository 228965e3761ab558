#!/bin/bash
# Each pack for hosts gives the same objects as Helm or kubectl, its plan has all their images, and the agent then changes nothing for five
# minutes.
# deadline: 30
# files: Tests/AddOns
# needs: MIRROR/packs
# real: two API servers with Debian's etcd; Helm and kubectl; the projects' files
# stand-ins: the registry; the status of workloads, as no pod runs
. "$STEPS/packs.sh"

packs_checked
QUIET_SECONDS=60 packs_checked calico-operator gateway-api traefik-on-nodes
