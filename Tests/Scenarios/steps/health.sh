# health.sh: failures that leave the nodes Ready; sourced.
# shellcheck shell=bash

# check_fails PATTERN
check_fails() { exits 1 easel check cluster "$CLUSTER" | has "$1"; }
waiting_pod() { kubectl run waiting --image "$(pause_image)" --image-pull-policy Never --overrides '{"spec":{"nodeName":"lab4"}}'; }
waiting_pod_runs() { kubectl wait pod waiting --for condition=Ready --timeout 3m; }

webhook_dead() {
  kubectl create service clusterip gate --tcp 443 && kubectl apply -f - <<END || return 1
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: gate}
webhooks:
  - name: gate.example.org
    failurePolicy: Fail
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig: {service: {namespace: default, name: gate}}
    rules: [{operations: [CREATE, UPDATE], apiGroups: ["*"], apiVersions: ["*"], resources: ["*"]}]
END
  noticed gate.example.org && phase_is Failed && diagnosed DeadWebhook gate &&
    easel scale cluster "$CLUSTER" --workers 0 --dry-run | has "ValidatingWebhookConfiguration (gate)" &&
    kubectl delete validatingwebhookconfiguration gate && kubectl delete service gate && DIAGNOSIS_TIMEOUT=360 healthy
}
