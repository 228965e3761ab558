apiVersion: easel.internal/v1
kind: Profile
metadata:
  name: edge-stack
spec:
  version: 1.1.0
  variables:
    - name: greeting
      default: Hello from the edge
      description: The text of the web page
    - name: access
      type: choice
      choices: [ClusterIP, NodePort]
      default: ClusterIP
      description: Whether the page is served in the cluster only, or also on a port of every node
    - name: password
      masked: true
      description: Protects the web page, for the user edge; without one everybody can read it
  layers:
    - name: kubernetes
      kind: kubernetes
      version: v1.20-v1.36
    - name: local-volumes
      kind: storage
      version: 1.0.0
      manifests: [local-volumes.yaml]
    - name: web
      kind: addon
      version: 1.1.0
      namespace: edge
      chart: web
      values: web-values.yaml
      images: [registry.k8s.io/e2e-test-images/busybox:1.29-4]
      onFailure: rollBack
    - name: journal
      kind: addon
      version: 1.0.0
      namespace: edge
      manifests: [journal.yaml]
    - name: heartbeat
      kind: addon
      version: 1.0.0
      namespace: edge
      manifests: [heartbeat.yaml]
