name: cert-manager
description: Issues and renews certificates
kind: addon
dependsOn: []
namespace: cert-manager
chart: oci://quay.io/jetstack/charts/cert-manager
values: |
  crds:
    enabled: true
# The controller starts it for HTTP-01 challenges.
images: ["quay.io/jetstack/cert-manager-acmesolver:{version}"]
palette: [certmanager]
