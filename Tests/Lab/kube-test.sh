#!/bin/bash
# kube-test.sh COMMAND...: runs a command beside two real API servers with their etcd, which it finds by EASEL_TEST_KUBECONFIG.
# All of it lives in a network and a process namespace of its own, and ends with the command.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
for part in common requirements build; do
  # shellcheck source=/dev/null
  . "$here/$part.sh"
done

if [[ -z ${KUBE_TEST_WORK:-} ]]; then
  [[ $EUID == 0 ]] || die "needs root for namespaces of its own"
  build_api_server
  refresh_package_lists
  build_part registry "$(part_key registry "$here/build-registry.sh")" build-registry.sh
  KUBE_TEST_WORK=$(mktemp -d /tmp/easel-kube-test.XXXXXX)
  # common.sh gives LAB_REGISTRY another meaning when this script starts again.
  export KUBE_TEST_WORK LAB_KUBERNETES LAB_TOOLS PATH=$LAB_REGISTRY:$PATH
  trap 'rm -rf "$KUBE_TEST_WORK"' EXIT
  unshare --net --pid --fork --kill-child --mount-proc "$0" "$@"
  exit
fi

# In memory: a busy disk would stall etcd.
mount -t tmpfs tmpfs "$KUBE_TEST_WORK"
cd "$KUBE_TEST_WORK"
ip link set lo up
ip address add 10.79.1.1/32 dev lo     # an API server does not announce a loopback address

# certificate NAME SUBJECT [SUBJECT-ALTERNATIVE-NAMES]
certificate() {
  openssl req -new -newkey rsa:2048 -nodes -keyout "$1.key" -subj "$2" -out "$1.csr" 2>/dev/null
  openssl x509 -req -in "$1.csr" -CA ca.crt -CAkey ca.key -CAcreateserial -days 2 -out "$1.crt" \
    -extfile <(echo "subjectAltName=${3:-DNS:$1}") 2>/dev/null
}
openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -subj /CN=test-ca -days 2 -out ca.crt 2>/dev/null
certificate server /CN=kube-apiserver DNS:kubernetes.default.svc,IP:127.0.0.1
certificate admin /O=system:masters/CN=admin
printf '%s\n' 'visitors-token,visitor,1' 'controllers-token,controllers,2,system:masters' >tokens.csv

"$LAB_TOOLS/etcd" --data-dir etcd --unsafe-no-fsync --log-level error >etcd.log 2>&1 &
cat >audit.yaml <<END
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived, ResponseStarted]
rules: [{level: Metadata}]
END
# api_server NAME PORT OPTION...: it is started again when a test has killed it.
# Tests count requests in its audit log, which it would rotate at 100 MB.
api_server() {
  local name=$1 port=$2
  shift 2
  while true; do
    "$LAB_KUBERNETES/${LAB_VERSIONS[1]}/kube-apiserver" --etcd-servers http://127.0.0.1:2379 --secure-port "$port" \
      --advertise-address 10.79.1.1 --service-cluster-ip-range 10.96.0.0/24 --authorization-mode RBAC --client-ca-file ca.crt \
      --audit-policy-file audit.yaml --audit-log-path "$name-audit.log" --tls-cert-file server.crt --tls-private-key-file server.key \
      --audit-log-maxsize 4096 --token-auth-file tokens.csv --service-account-issuer https://kubernetes.default.svc --service-account-key-file server.key \
      --service-account-signing-key-file server.key --disable-admission-plugins ServiceAccount --allow-privileged "$@" >>"$name.log" 2>&1 &
    echo $! >"$name.pid"
    wait $! || true
  done
}
# Watches of secrets come from etcd itself, which soon forgets what was.
api_server apiserver 6443 --watch-cache-sizes secrets#0 --etcd-compaction-interval 10s &
# Another cluster, in the same etcd.
api_server target 6444 --etcd-prefix /target --etcd-compaction-interval 0 &

cat >kubeconfig <<END
apiVersion: v1
kind: Config
current-context: admin
clusters:
- {name: test, cluster: {server: "https://127.0.0.1:6443", certificate-authority: ca.crt}}
- {name: target, cluster: {server: "https://127.0.0.1:6444", certificate-authority: ca.crt}}
- {name: named, cluster: {server: "https://10.79.1.1:6443", certificate-authority: ca.crt, tls-server-name: kubernetes.default.svc}}
- {name: misnamed, cluster: {server: "https://127.0.0.1:6443", certificate-authority: ca.crt, tls-server-name: elsewhere}}
- {name: untrusted, cluster: {server: "https://127.0.0.1:6443"}}
- {name: insecure, cluster: {server: "https://127.0.0.1:6443", insecure-skip-tls-verify: true}}
users:
- name: admin
  user: {client-certificate-data: $(base64 -w0 admin.crt), client-key-data: $(base64 -w0 admin.key)}
- {name: controllers, user: {token: controllers-token}}
- {name: visitor, user: {token: visitors-token}}
- {name: stranger, user: {token: wrong}}
- name: agent
  user:
    client-certificate-data: $(base64 -w0 admin.crt)
    client-key-data: $(base64 -w0 admin.key)
    as: system:serviceaccount:easel-system:easel-agent
    as-groups: [system:serviceaccounts, system:authenticated]
contexts:
- {name: agent, context: {cluster: test, user: agent}}
- {name: admin, context: {cluster: test, user: admin}}
- {name: controllers, context: {cluster: test, user: controllers}}
- {name: target, context: {cluster: target, user: admin}}
- {name: target-controllers, context: {cluster: target, user: controllers}}
- {name: visitor, context: {cluster: test, user: visitor}}
- {name: stranger, context: {cluster: test, user: stranger}}
- {name: named, context: {cluster: named, user: admin}}
- {name: misnamed, context: {cluster: misnamed, user: admin}}
- {name: untrusted, context: {cluster: untrusted, user: admin}}
- {name: insecure, context: {cluster: insecure, user: admin}}
END
# Before the others it chooses the context: the cluster agent has the permissions of its service account.
printf '%s\n' 'apiVersion: v1' 'kind: Config' 'current-context: agent' >kubeconfig.agent
export KUBECONFIG=$PWD/kubeconfig.agent:$PWD/kubeconfig
export EASEL_TEST_TARGET_APISERVER=$PWD/target.pid EASEL_TEST_TARGET_AUDIT=$PWD/target-audit.log
export EASEL_TEST_KUBECONFIG=$PWD/kubeconfig EASEL_TEST_APISERVER=$PWD/apiserver.pid EASEL_TEST_AUDIT=$PWD/apiserver-audit.log PATH=$LAB_TOOLS:$LAB_KUBERNETES/${LAB_VERSIONS[1]}:$PATH

limit=$((SECONDS + 120))
for port in 6443 6444; do
  until [[ $(curl -s --cacert ca.crt --cert admin.crt --key admin.key "https://127.0.0.1:$port/readyz") == ok ]]; do
    ((SECONDS < limit)) || { tail -n 30 etcd.log apiserver.log target.log >&2; die "an API server is not ready after 2 minutes"; }
    sleep 0.2
  done
done
cd "$LAB_CHECKOUT"
"$@"
