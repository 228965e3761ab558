name: traefik
description: An ingress controller; its service needs a load balancer
kind: addon
provides: Traefik
dependsOn: [gateway-api, metallb, metallb-addresses]
namespace: traefik
repository: https://traefik.github.io/charts
chart: traefik
values: |
  # Without a load balancer such as MetalLB, use node ports:
  # service:
  #   spec:
  #     type: NodePort
