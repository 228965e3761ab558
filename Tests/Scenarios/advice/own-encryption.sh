#!/bin/bash
# The only control plane dies with keys for Secrets that its administrator has mounted. A restore on another host brings them along.
# state: free-hosts
# deadline: 15
. "$STEPS/advice.sh"

easel create cluster "$CLUSTER" --control-plane-hosts lab1 --workers 1 --version "$FIRST" --encrypt-secrets false --yes --wait
save_kubeconfig
write_data before
on lab1 'mkdir -p /srv/keys && cat >/srv/keys/config.yaml' <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - aescbc: {keys: [{name: first, secret: "$(head -c 32 /dev/urandom | base64)"}]}
      - identity: {}
END
change '.settings.apiServer = {extraArgs: {"encryption-provider-config": "/keys/config.yaml"},
  extraVolumes: [{name: "keys", hostPath: "/srv/keys", mountPath: "/keys", readOnly: true}]}'
eventually 60 "a write of a Secret" kubectl create secret generic sealed --from-literal value=kept
etcd_on lab1 get /registry/secrets/default/sealed | tr -cd '[:print:]' | contains k8s:enc:aescbc
easel backup cluster "$CLUSTER" --wait
power_cut lab1
found HostDown "lab1 may still be running"
easel restore cluster "$CLUSTER" --yes --wait
returned lab1
is_whole 1 1
equal "the Secret" "$(kubectl get secret sealed -o 'jsonpath={.data.value}' | base64 -d)" kept
deleted
