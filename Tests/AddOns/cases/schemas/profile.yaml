apiVersion: easel.internal/v1
kind: Profile
metadata: {name: schemas}
spec:
  version: 1.0.0
  layers:
    - {name: schemas, kind: addon, version: 1.0.0, namespace: shop, manifests: [objects.yaml]}
