#!/bin/bash
# The same holds for each cloud's controller manager and CSI driver, which are observed for ten seconds.
# deadline: 30
# files: Tests/AddOns
# needs: MIRROR/packs
# real: two API servers with Debian's etcd; Helm and kubectl; the projects' files
# stand-ins: the registry; the status of workloads, as no pod runs
. "$STEPS/packs.sh"

for storage in aws-ebs azure-disk gcp-pd nutanix openstack-cinder vsphere; do
  QUIET_SECONDS=10 packs_checked "cloud-provider-${storage%-*}" $storage-csi
done
