#!/bin/bash
# The same node after a change to every other setting, which has saved a hand edit.
# state: settings
# deadline: 15

# The lab's registry also answers requests for a proxy, and behind-proxy.example has no address.
build() {
  cluster_json | jq 'del(.status) | .spec.settings |= (
    .registries += [{host: "docker.io", mirrors: ["https://'"$REGISTRY"'"]}, {host: "behind-proxy.example", plainHTTP: true}]
    | .proxy = {http: "http://'"$LAB_INTERNET"':5000", noProxy: ["'"$LAB_SUBNET"'"]}
    | .dns.upstreams = ["'"$LAB_GATEWAY"'"]
    | .kubelet = {config: {maxPods: 77}, extraArgs: {"node-labels": "site=plant"}}
    | .containerd.config.plugins["io.containerd.grpc.v1.cri"].max_concurrent_downloads = 7
    | .apiServer = {certSANs: ["api.plant.example"],
        extraArgs: {"audit-log-path": "/audit/log", "audit-policy-file": "/audit.yaml"},
        extraVolumes: [{name: "audit", hostPath: "/var/lib/easel-audit", mountPath: "/audit"},
          {name: "policy", hostPath: "/var/lib/easel-audit.yaml", mountPath: "/audit.yaml", readOnly: true}]})' >"$WORK/cluster.json"
  edited_by_hand lab1 /etc/containerd/config.toml apply -f "$WORK/cluster.json"
  easel apply -f "$WORK/cluster.json" --yes --wait
  edit_is_saved lab1 /etc/containerd/config.toml
  node_has_settings lab1
  control_planes_have_settings
}

node_has_settings() {
  max_pods_are "$1" 77 && on "$1" pgrep -ax kubelet | contains --node-labels=site=plant &&
    on "$1" containerd config dump | contains 'max_concurrent_downloads = 7' &&
    resolves "$1" plant.example. 192.0.2.77 && pulls "$1" "$REGISTRY" && pulls "$1" docker.io && pulls "$1" behind-proxy.example
}
control_planes_have_settings() {
  local host
  api_servers_have --audit-log-path=/audit/log api.plant.example || return 1
  for host in $(control_plane_hosts); do on "$host" test -s /var/lib/easel-audit/log || fail "$host has no audit log" || return 1; done
}
