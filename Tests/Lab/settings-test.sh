#!/bin/bash
# settings-test.sh: gives a cluster on real hosts every setting of docs/cluster-settings.md, at creation or later, and checks its effect.
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=settings.sh
. "$here/settings.sh"

REGISTRY=$LAB_GATEWAY:5443
IMAGE_PATH=${BUSYBOX#*/}
VIRTUAL_IP=10.79.0.100 OTHER_VIRTUAL_IP=10.79.0.101
CONTAINERD_CONFIG=/etc/containerd/config.toml
# shellcheck disable=SC2016 # what a password may contain
PASSWORD='s3"cr$t:\ %word' NEXT_PASSWORD=an0ther-one

# --- the site's own services -----------------------------------------------------------------------------------------------

serve() {                              # serve NAME COMMAND...: in the lab's network, until the test ends
  local name=$1
  shift
  end_recorded "$WORK/$name.pid" KILL
  ip netns exec "$LAB_NETNS" "$@" </dev/null >>"$WORK/$name.out" 2>&1 &
  record_process $! "$WORK/$name.pid"
  disown
}
# serve_registry PASSWORD: the lab's images, with a certificate of its own and a login.
serve_registry() {
  [[ -f $WORK/registry.crt ]] || openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=registry -days 2 \
    -addext "subjectAltName=IP:$LAB_GATEWAY" -keyout "$WORK/registry.key" -out "$WORK/registry.crt" 2>/dev/null
  echo "puller:$1" >"$WORK/login"
  perl -e 'print "puller:", crypt($ARGV[0], q($2b$05$abcdefghijklmnopqrstuu)), "\n"' "$1" >"$WORK/htpasswd"
  cat >"$WORK/registry.yml" <<END
version: 0.1
storage: {filesystem: {rootdirectory: $LAB_MIRROR/registry}, maintenance: {readonly: {enabled: true}}}
http: {addr: "$REGISTRY", tls: {certificate: $WORK/registry.crt, key: $WORK/registry.key}}
auth: {htpasswd: {realm: lab, path: $WORK/htpasswd}}
END
  serve registry "$LAB_MIRROR/bin/docker-registry" serve "$WORK/registry.yml"
}
serve_names() {
  printf '.:53 {\n  bind %s\n  hosts {\n    192.0.2.77 plant.example\n  }\n}\n' "$LAB_GATEWAY" >"$WORK/Corefile"
  serve names "$LAB_MIRROR/bin/coredns" -conf "$WORK/Corefile"
}
end_services() { end_recorded "$WORK/registry.pid" KILL; end_recorded "$WORK/names.pid" KILL; finish; }

# --- tools -----------------------------------------------------------------------------------------------------------------

# define FILTER: writes the cluster's definition, as jq's filter changes its spec.
define() { easel get cluster "$CLUSTER" -o json | jq "del(.status) | .spec |= ($1)" >"$WORK/cluster.json"; }
change() { define "$1" && easel apply -f "$WORK/cluster.json" "${@:2}" --yes --wait; }
pulls() { in_pod "$1" "$2/$IMAGE_PATH" Always true; }
responds() { in_lab "$KUBECTL" --kubeconfig "$WORK/kubeconfig" --request-timeout 5s "$@" get --raw /readyz >/dev/null; }
holders_of() { local host; for host in $(control_plane_hosts); do on "$host" ip -o -4 address show to "$1/32" | sed "s/.*/$host/"; done; }
server_is() { easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" && equal "the kubeconfig's server" "$(awk '/server:/ {print $2; exit}' "$WORK/kubeconfig")" "https://$1:6443"; }
login_is_nowhere() {
  local encoded
  encoded=$(printf 'puller:%s' "$1" | base64)
  {
    easel get cluster "$CLUSTER" -o yaml && easel get tasks -o json && easel events
    kubectl -n easel-system get configmap easel-cluster -o yaml
  } >"$WORK/printed" || return 1
  ! grep -rlF -e "$1" -e "$encoded" --exclude-dir content "$WORK/printed" "$WORK/site" &&
    equal "the files of lab1 with the login that others can read" \
      "$(on lab1 "grep -rlF $encoded /etc /var/lib/easel* /run/easel* | xargs stat -c '%a %n' | grep -vE '^600 /(etc|var/lib/easel-baseline)/'")" ""
}
node_has_settings() {
  max_pods_are "$1" 77 && on "$1" pgrep -ax kubelet | grep -F -e "--node-labels=site=plant" >/dev/null &&
    on "$1" containerd config dump | grep -E 'max_concurrent_downloads = 7' >/dev/null &&
    resolves "$1" plant.example. 192.0.2.77 && pulls "$1" "$REGISTRY" && pulls "$1" docker.io && pulls "$1" behind-proxy.example
}
control_planes_have_settings() {
  local host
  api_servers_have --audit-log-path=/audit/log api.plant.example || return 1
  for host in $(control_plane_hosts); do on "$host" test -s /var/lib/easel-audit/log || fail "$host has no audit log" || return 1; done
}
audit_policy() { on "$1" 'cat >/var/lib/easel-audit.yaml' <<<$'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata, verbs: [create]}]'; }

# --- phases ----------------------------------------------------------------------------------------------------------------

# shellcheck disable=SC2119 # add_hosts needs no options
site_prepared() {
  local host
  easel site init --name lab && add_hosts && serve_registry "$PASSWORD" && serve_names || return 1
  for host in "${LAB_HOSTS[@]}"; do audit_policy "$host" && traces "$host" >"$WORK/before-$host" || return 1; done
}
# The hosts' resolv.conf is empty. Both images are downloaded by the operation. The endpoint is Easel's own name.
created() {
  easel create cluster "$CLUSTER" --version "$FIRST" --control-plane-hosts lab1 --image "$BUSYBOX" --virtual-ip "$VIRTUAL_IP" \
    --registry-ca "$REGISTRY=$WORK/registry.crt" --registry-login "$REGISTRY=$WORK/login" --yes --wait || return 1
  members_are 1 0 "$FIRST" && server_is "$VIRTUAL_IP" && eventually 60 "a response at the virtual IP" responds &&
    service_resolves lab1 && pulls lab1 "$REGISTRY" && login_is_nowhere "$PASSWORD"
}
# The lab's registry also answers requests for a proxy, and behind-proxy.example has no address.
changed() {
  define '.settings.registries += [{host: "docker.io", mirrors: ["https://'"$REGISTRY"'"]}, {host: "behind-proxy.example", plainHTTP: true}]
    | .settings.proxy = {http: "http://'"$LAB_INTERNET"':5000", noProxy: ["'"$LAB_SUBNET"'"]}
    | .settings.dns.upstreams = ["'"$LAB_GATEWAY"'"]
    | .settings.kubelet = {config: {maxPods: 77}, extraArgs: {"node-labels": "site=plant"}}
    | .settings.containerd.config.plugins["io.containerd.grpc.v1.cri"].max_concurrent_downloads = 7
    | .settings.apiServer = {certSANs: ["api.plant.example"],
        extraArgs: {"audit-log-path": "/audit/log", "audit-policy-file": "/audit.yaml"},
        extraVolumes: [{name: "audit", hostPath: "/var/lib/easel-audit", mountPath: "/audit"},
          {name: "policy", hostPath: "/var/lib/easel-audit.yaml", mountPath: "/audit.yaml", readOnly: true}]}' &&
    edited_by_hand lab1 "$CONTAINERD_CONFIG" apply -f "$WORK/cluster.json" && easel apply -f "$WORK/cluster.json" --yes --wait &&
    edit_is_saved lab1 "$CONTAINERD_CONFIG" && node_has_settings lab1 && control_planes_have_settings
}
login_replaced() {
  define . && equal "the result of the same login" "$(easel apply -f "$WORK/cluster.json" --registry-login "$REGISTRY=$WORK/login" --yes)" \
    "cluster/$CLUSTER unchanged" || return 1
  serve_registry "$NEXT_PASSWORD" && change . --registry-login "$REGISTRY=$WORK/login" && pulls lab1 "$REGISTRY" &&
    login_is_nowhere "$NEXT_PASSWORD" && equal "the baseline's copies of the former login" \
    "$(on lab1 grep -rlF "$(printf 'puller:%s' "$PASSWORD" | base64)" /var/lib/easel-baseline)" ""
}
# rejected FILTER WORDS: the operation stops with the component's own words, the node works, and an abort restores the definition.
rejected() {
  local before
  before=$(easel get cluster "$CLUSTER" -o json | jq .spec)
  ! change "$1" >"$WORK/rejected" 2>&1 || fail "it was accepted: $1" || return 1
  grep -F -e "$2" "$WORK/rejected" || { cat "$WORK/rejected"; return 1; }
  responds --context "$CLUSTER-cp-1" && on lab1 systemctl is-active -q kubelet containerd || return 1
  easel abort "$(easel get cluster "$CLUSTER" -o json | jq -r .status.operation)" --yes --wait &&
    equal "the definition after the abort" "$(easel get cluster "$CLUSTER" -o json | jq .spec)" "$before"
}
wrong_settings_rejected() {
  rejected '.settings.containerd.config.plugins["io.containerd.grpc.v1.cri"].max_concurrent_downloads = "many"' many &&
    rejected '.settings.kubelet.config.maxPod = 5' 'unknown field' &&
    rejected '.settings.kubelet.extraArgs["no-such-flag"] = "1"' no-such-flag &&
    rejected '.settings.apiServer.extraArgs["no-such-flag"] = "1"' no-such-flag &&
    rejected '.controlPlane.virtualIP = "'"$LAB_GATEWAY"'"' "another machine has" && max_pods_are lab1 77
}
# lab4 has the newer containerd.
worker_joined() {
  change '.pools = [{name: "workers", replicas: 1, hosts: ["lab4"]}]' && members_are 1 1 "$FIRST" && node_has_settings lab4
}
upgraded() {
  edited_by_hand lab4 /var/lib/kubelet/config.yaml upgrade cluster "$CLUSTER" --version "$SECOND" &&
    easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait && members_are 1 1 "$SECOND" &&
    edit_is_saved lab4 /var/lib/kubelet/config.yaml && node_has_settings lab1 && node_has_settings lab4 && control_planes_have_settings
}
control_planes_joined() {
  easel scale cluster "$CLUSTER" --control-plane 3 --yes --wait && members_are 3 1 "$SECOND" && control_planes_have_settings &&
    service_resolves lab3
}
virtual_ip_changed() {
  change ".controlPlane.virtualIP = \"$OTHER_VIRTUAL_IP\"" && server_is "$OTHER_VIRTUAL_IP" &&
    eventually 60 "a response at the new address" responds && equal "who holds the former address" "$(holders_of "$VIRTUAL_IP")" ""
}
failed_over() {
  local holder
  holder=$(holders_of "$OTHER_VIRTUAL_IP")
  "$here/lab.sh" power-cut "$holder" && eventually 90 "a response with the same kubeconfig" responds &&
    "$here/lab.sh" power-on "$holder" && eventually 180 "the return of $holder" responds --context "$(host_field "$holder" .status.machine)" &&
    easel engine --until-idle 2>"$WORK/engine.log"
}
# The API servers keep theirs: they restart in 'changed' already.
settings_removed() {
  change '.settings |= {apiServer, images} | del(.controlPlane.virtualIP) | .controlPlane.schedulable = false' || return 1
  eventually 60 "the default pod capacity" max_pods_are lab4 110 && equal "who holds the address" "$(holders_of "$OTHER_VIRTUAL_IP")" "" &&
    equal "the number of tainted nodes" "$(kubectl get nodes -o json | jq '[.items[] | select(.spec.taints[]?.key == "node-role.kubernetes.io/control-plane")] | length')" 3 &&
    on lab4 "! grep -q auth $CONTAINERD_CONFIG && ! ls /etc/containerd/certs.d/*/hosts.toml 2>/dev/null" && service_resolves lab4
}
# Here kubeadm needs the address before kube-vip runs.
virtual_ip_as_endpoint() {
  easel create cluster "$CLUSTER" --version "$SECOND" --workers 1 --virtual-ip "$VIRTUAL_IP" --endpoint "$VIRTUAL_IP:6443" \
    --registry-ca "$REGISTRY=$WORK/registry.crt" --proxy "http://$LAB_INTERNET:5000" --yes --wait &&
    members_are 1 1 "$SECOND" && server_is "$VIRTUAL_IP" && responds && deleted &&
    equal "the virtual IP on lab1" "$(on lab1 ip -o -4 address show to "$VIRTUAL_IP/32")" ""
}

# shellcheck disable=SC2119 # it needs no options
begin_scenario
trap end_services EXIT

phase "hosts added, registry and name server started" site_prepared
phase "one node with a login, an image, a virtual IP" created
phase "settings changed, a hand edit saved" changed
phase "login replaced" login_replaced
phase "wrong settings rejected and undone" wrong_settings_rejected
phase "a worker joins with the settings" worker_joined
phase "settings kept in an upgrade" upgraded
phase "control planes join with the settings" control_planes_joined
phase "virtual IP changed" virtual_ip_changed
phase "virtual IP survives its holder" failed_over
phase "settings removed" settings_removed
phase "cluster deleted, hosts clean" deleted
phase "virtual IP as the endpoint" virtual_ip_as_endpoint

end_scenario
