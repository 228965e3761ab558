name: traefik-on-nodes
description: An ingress controller on the ports 80 and 443 of every node
kind: addon
provides: Traefik
promises: [ingress]
dependsOn: [gateway-api]
namespace: traefik
repository: https://traefik.github.io/charts
chart: traefik
values: |
  fullnameOverride: traefik
  deployment: {kind: DaemonSet}
  # A second pod on a node could not have the ports.
  updateStrategy:
    rollingUpdate: {maxUnavailable: 1, maxSurge: 0}
  tolerations: [{operator: Exists, effect: NoSchedule}]
  ports:
    web: {hostPort: 80}
    websecure: {hostPort: 443}
  service:
    spec: {type: ClusterIP}
  # That Service has no address for the status of an Ingress.
  providers:
    kubernetesIngress:
      publishedService: {enabled: false}
  global: {checkNewVersion: false}
objects: |
  # The policy baseline forbids ports of the host.
  apiVersion: v1
  kind: Namespace
  metadata:
    name: traefik
    labels: {pod-security.kubernetes.io/enforce: privileged}
requires: [{freePort: 80}, {freePort: 443}]
