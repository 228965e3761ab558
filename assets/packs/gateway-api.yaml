name: gateway-api
description: The resource definitions of Gateway API's standard channel
kind: addon
dependsOn: []
manifests:
  - https://github.com/kubernetes-sigs/gateway-api/releases/download/{version}/standard-install.yaml
