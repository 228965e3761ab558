#!/bin/bash
# One node with a virtual IP, an image, and the login of a registry. The site has that registry and a name server.
# state: hosts
# deadline: 15
# real: Debian's docker-registry with TLS and a login
# stand-ins: a script with kube-vip's variables and its Lease
. "$STEPS/settings.sh"
REGISTRY=$LAB_GATEWAY:5443
VIRTUAL_IP=10.79.0.100
# shellcheck disable=SC2016 # what a password may contain
PASSWORD='s3"cr$t:\ %word'

# The hosts' resolv.conf is empty. Both images are downloaded by the operation. The endpoint is Easel's own name.
build() {
  easel site init --name lab
  add_hosts
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=registry -days 3 -addext "subjectAltName=IP:$LAB_GATEWAY" \
    -keyout "$WORK/registry.key" -out "$WORK/registry.crt" 2>/dev/null
  serve_registry "$PASSWORD"
  for host in "${LAB_HOSTS[@]}"; do
    on "$host" 'cat >/var/lib/easel-audit.yaml' <<<$'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata, verbs: [create]}]'
  done
  easel create cluster "$CLUSTER" --version "$FIRST" --control-plane-hosts lab1 --image "$BUSYBOX" --virtual-ip "$VIRTUAL_IP" \
    --registry-ca "$REGISTRY=$WORK/registry.crt" --registry-login "$REGISTRY=$WORK/login" --yes --wait
  members_are 1 0 "$FIRST"
  server_is "$VIRTUAL_IP"
  eventually 60 "a response at the virtual IP" responds
  service_resolves lab1
  pulls lab1 "$REGISTRY"
  login_is_nowhere "$PASSWORD"
}
resume() {
  serve_registry "$PASSWORD"
  printf '.:53 {\n  bind %s\n  hosts {\n    192.0.2.77 plant.example\n  }\n}\n' "$LAB_GATEWAY" >"$WORK/Corefile"
  serve names "$LAB_MIRROR/bin/coredns" -conf "$WORK/Corefile"
  cluster_resumed
  eventually 60 "a response at the virtual IP" responds
}

# serve_registry PASSWORD: the lab's images, with a certificate of its own and a login.
serve_registry() {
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
pulls() { in_pod "$1" "$2/${BUSYBOX#*/}" Always true; }
responds() { in_lab "$KUBECTL" --kubeconfig "$WORK/kubeconfig" --request-timeout 5s "$@" get --raw /readyz >/dev/null; }
holders_of() { local host; for host in $(control_plane_hosts); do on "$host" ip -o -4 address show to "$1/32" | sed "s/.*/$host/"; done; }
server_is() { save_kubeconfig && equal "the kubeconfig's server" "$(awk '/server:/ {print $2; exit}' "$WORK/kubeconfig")" "https://$1:6443"; }
login_is_nowhere() {
  local encoded
  encoded=$(printf 'puller:%s' "$1" | base64)
  {
    easel get cluster "$CLUSTER" -o yaml && easel get tasks -o json && easel events && kubectl -n easel-system get configmap easel-cluster -o yaml
  } >"$WORK/printed" && not grep -rlF -e "$1" -e "$encoded" --exclude-dir content "$WORK/printed" "$WORK/site" &&
    equal "the files of lab1 with the login that others can read" \
      "$(on lab1 "grep -rlF $encoded /etc /var/lib/easel* /run/easel* | xargs stat -c '%a %n' | grep -vE '^600 /(etc|var/lib/easel-baseline)/'")" ""
}
