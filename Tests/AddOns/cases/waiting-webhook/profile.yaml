apiVersion: easel.internal/v1
kind: Profile
metadata: {name: waiting-webhook}
spec:
  version: 1.0.0
  layers:
    - {name: waiting-webhook, kind: addon, version: 1.0.0, namespace: shop, manifests: [objects.yaml]}
