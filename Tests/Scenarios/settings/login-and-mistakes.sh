#!/bin/bash
# A registry's login is replaced and leaves no copy. Wrong settings stop with the component's own words, and an abort undoes them.
# state: all-settings
# deadline: 15

cluster_json | jq 'del(.status)' | easel apply -f - --registry-login "$REGISTRY=$WORK/login" --yes | has "^cluster/$CLUSTER unchanged$"
serve_registry an0ther-one
change . --registry-login "$REGISTRY=$WORK/login"
pulls lab1 "$REGISTRY"
login_is_nowhere an0ther-one
exits 1 on lab1 grep -rlF "$(printf 'puller:%s' "$PASSWORD" | base64)" /var/lib/easel-baseline

# rejected FILTER PATTERN
rejected() {
  local before
  before=$(cluster_json | jq .spec)
  not change "$1" 2>&1 | has "$2"
  responds --context "$CLUSTER-cp-1"
  on lab1 systemctl is-active -q kubelet containerd
  easel abort "$(open_operation)" --yes --wait
  equal "the definition after the abort" "$(cluster_json | jq .spec)" "$before"
}
rejected '.settings.containerd.config.plugins["io.containerd.grpc.v1.cri"].max_concurrent_downloads = "many"' many
rejected '.settings.kubelet.config.maxPod = 5' '(unknown field)'
rejected '.settings.kubelet.extraArgs["no-such-flag"] = "1"' no-such-flag
rejected '.settings.apiServer.extraArgs["no-such-flag"] = "1"' no-such-flag
rejected ".controlPlane.virtualIP = \"$LAB_GATEWAY\"" "another machine has"
max_pods_are lab1 77
