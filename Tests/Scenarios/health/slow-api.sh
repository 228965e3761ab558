#!/bin/bash
# An API server that takes too long for writes has a finding of its own, and the cluster is not called degraded.
# state: one-node
# deadline: 10
# stand-ins: a webhook that never answers, for an overloaded control plane

serve silent python3 -c 'import socket, time; listener = socket.create_server(("", 8443)); time.sleep(3600)'
kubectl apply -f - <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: slow}
webhooks:
  - name: slow.example.org
    failurePolicy: Ignore
    timeoutSeconds: 9
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig: {url: "https://$LAB_GATEWAY:8443"}
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [services]}]
END
diagnosed APIServerSlow "the API server responds slowly"
diagnosis_has "the test pods could not be created"
condition_is Working Unknown
phase_is Unknown
exits 1 easel check cluster "$CLUSTER"

kubectl patch validatingwebhookconfiguration slow --type json -p '[{"op": "replace", "path": "/webhooks/0/rules/0/resources", "value": ["pods"]}]'
noticed "the API server cannot create a (Pod)"
diagnosed APIServerSlow
phase_is Unknown

kubectl delete validatingwebhookconfiguration slow
healthy
