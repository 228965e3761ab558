#!/bin/bash
# A management cluster on lab1 with an account in vSphere.
# deadline: 40
# load: all
# needs: PROGRAMS/infrastructure-vsphere/manager
# real: the caller's Cluster API, its provider and the autoscaler; hosts in containers that boot with cloud-init; conda-forge's Kubernetes
# stand-ins: govmomi's vCenter simulator; VMware Tools; kube-vip; cert-manager; the pod network
ENVIRONMENT=vsphere
FIELDS=(--set controlPlaneAddress=10.79.0.100 --set datacenter=DC0 --set datastore=LocalDS_0 --set resourcePool=DC0_C0/Resources
  --set 'network=VM Network')
. "$STEPS/controller.sh"

build() {
  rig_started
  publish_controllers
  easel host add lab1 --ssh-config "$LAB_SSH_CONFIG" --yes --wait
  start_vsphere
  add_vsphere
  management_created
}
resume() {
  rig_started
  start_vsphere
  start_management
}
