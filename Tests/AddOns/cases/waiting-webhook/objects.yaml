apiVersion: v1
kind: Pod
metadata: {name: guard}
spec: {containers: [{name: guard, image: "registry.example/guard:1.0"}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.shop.example
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: {service: {name: guard, namespace: shop}}
---
apiVersion: shop.example/v1
kind: Vault
metadata: {name: main}
