name: gateway-api
description: The resource definitions of Gateway API's standard channel
kind: addon
versions: [v1.6.1]
kubernetes: v1.32-v1.36
manifests:
  - https://github.com/kubernetes-sigs/gateway-api/releases/download/{version}/standard-install.yaml
