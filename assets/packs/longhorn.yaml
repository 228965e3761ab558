name: longhorn
description: Replicated block storage on the nodes' disks
kind: storage
dependsOn: []
namespace: longhorn-system
repository: https://charts.longhorn.io
chart: longhorn
values: |
  # The replicas of a volume. Each needs a node of its own.
  persistence:
    defaultClassReplicaCount: 3
# Its manager and its driver deployer start these.
images:
  - docker.io/longhornio/backing-image-manager:v{version}
  - docker.io/longhornio/csi-attacher:v4.13.0
  - docker.io/longhornio/csi-node-driver-registrar:v2.18.0
  - docker.io/longhornio/csi-provisioner:v6.3.0
  - docker.io/longhornio/csi-resizer:v2.2.1
  - docker.io/longhornio/csi-snapshotter:v8.6.0
  - docker.io/longhornio/livenessprobe:v2.20.0
  - docker.io/longhornio/longhorn-cli:v{version}
  - docker.io/longhornio/longhorn-engine:v{version}
  - docker.io/longhornio/longhorn-instance-manager:v{version}
  - docker.io/longhornio/longhorn-share-manager:v{version}
  - docker.io/longhornio/support-bundle-kit:v0.0.98
requires:
  - {program: iscsiadm, packages: {apt: open-iscsi, dnf: iscsi-initiator-utils, zypper: open-iscsi}}
  - {module: iscsi_tcp}
  - {service: iscsid}
  - {program: mount.nfs4, packages: {apt: nfs-common, dnf: nfs-utils, zypper: nfs-client}}
hostNeeds:
  - no multipathd, or one that leaves its devices alone (Ubuntu Server runs it)
  - ext4 or XFS for /var/lib/longhorn
palette: [csi-longhorn, csi-longhorn-addon]
differences:
  "1.12.1":
    images:
      - docker.io/longhornio/backing-image-manager:v{version}
      - docker.io/longhornio/csi-attacher:v4.12.0
      - docker.io/longhornio/csi-node-driver-registrar:v2.17.0
      - docker.io/longhornio/csi-provisioner:v5.3.0
      - docker.io/longhornio/csi-resizer:v2.2.1
      - docker.io/longhornio/csi-snapshotter:v8.6.0
      - docker.io/longhornio/livenessprobe:v2.19.0
      - docker.io/longhornio/longhorn-cli:v{version}
      - docker.io/longhornio/longhorn-engine:v{version}
      - docker.io/longhornio/longhorn-instance-manager:v{version}
      - docker.io/longhornio/longhorn-share-manager:v{version}
      - docker.io/longhornio/support-bundle-kit:v0.0.92
