#!/bin/bash
# A management cluster on lab1 with an account in MAAS.
# deadline: 40
# load: all
# needs: PROGRAMS/infrastructure-maas/manager
# real: the caller's Cluster API, its provider and the autoscaler; hosts in containers that boot with cloud-init; conda-forge's Kubernetes
# stand-ins: MAAS's API and DNS; cert-manager; the pod network
ENVIRONMENT=maas
FIELDS=()
. "$STEPS/controller.sh"

build() {
  rig_started
  publish_controllers
  easel host add lab1 --ssh-config "$LAB_SSH_CONFIG" --yes --wait
  start_maas
  add_maas
  management_created
}
resume() {
  rig_started
  start_maas
  start_management
}
