name: metallb-addresses
description: A range of addresses for the pack metallb, as a variable
kind: addon
dependsOn: [metallb]
versions: ["1.0.0"]
variables:
  - name: addresses
    format: addressRange
    required: true
    description: Free addresses of the hosts' subnet for Services of the type LoadBalancer, such as 192.0.2.240-192.0.2.250
objects: |
  apiVersion: metallb.io/v1beta1
  kind: IPAddressPool
  metadata: {name: services, namespace: metallb-system}
  spec:
    addresses: ["${vars.addresses}"]
    avoidBuggyIPs: true
  ---
  apiVersion: metallb.io/v1beta1
  kind: L2Advertisement
  metadata: {name: services, namespace: metallb-system}
