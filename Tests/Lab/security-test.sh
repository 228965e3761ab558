#!/bin/bash
# security-test.sh: three control planes without encryption get it later, then hardening, settings for every component, files and a
# proxy with a login. AUDIT names a program that is run with a host's name before and after hardening, such as a wrapper of kube-bench.
# shellcheck disable=SC2016,SC2119 # a $ in single quotes is for the hosts; add_hosts without arguments adds all
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=secrets.sh
. "$here/secrets.sh"

PLANES=(lab1 lab2 lab3)

# change JQ [OPTION...]: applies the definition with a change of its settings.
change() {
  easel get cluster "$CLUSTER" -o json | jq "{apiVersion, kind, metadata: {name: .metadata.name}, spec} | .spec.settings |= ($1)" >"$WORK/changed.json" &&
    easel apply -f "$WORK/changed.json" --yes --wait "${@:2}"
}
has_flag() { on "$1" "pgrep -af '$2' | grep -qF -e '$3'" || fail "$2 on $1 has no $3"; }
audited() { [[ -z ${AUDIT:-} ]] || "$AUDIT" lab1 "$1"; }

# As on Flatcar, the unit of lab2's containerd names another file.
created() {
  on lab2 'containerd config default >/usr/share/containerd.toml && mkdir -p /etc/systemd/system/containerd.service.d &&
    printf "[Service]\nExecStart=\nExecStart=/usr/bin/containerd --config /usr/share/containerd.toml\n" >/etc/systemd/system/containerd.service.d/10-os.conf &&
    systemctl daemon-reload && systemctl restart containerd && echo original >/etc/motd' && add_hosts &&
    easel create cluster "$CLUSTER" --control-plane 3 --version "$SECOND" --encrypt-secrets false --yes --wait &&
    easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" && make_secret early && equal "the stored Secret" "$(stored_as lab1 early)" plain &&
    equal "tunnels on an open network" "$(on lab2 ip -o link show type vxlan)" "" && audited before
}
encrypted() {
  local host
  change '.encryptSecrets = true' && equal "the stored Secret" "$(stored_as lab3 early)" encrypted && secret_is_readable early || return 1
  for host in "${PLANES[@]}"; do
    etcd_on "$host" snapshot save /root/etcd.db >/dev/null 2>&1 && on "$host" '! grep -qa open-sesame /root/etcd.db' ||
      fail "a snapshot of $host has the plain Secret" || return 1
  done
  for host in "${PLANES[@]}"; do on "$host" sha256sum /etc/kubernetes/pki/encryption.yaml; done >"$WORK/keys"
  equal "the number of different keys" "$(sort -u "$WORK/keys" | wc -l)" 1 && ! change '.encryptSecrets = false'
}
hardened() {
  change '.hardened = true | .scheduler.extraArgs = {v: "2"} | .controllerManager.extraArgs = {"terminated-pod-gc-threshold": "500"} |
    .etcd.extraArgs = {"heartbeat-interval": "150", "election-timeout": "1500"} | .kubeProxy.config = {iptables: {syncPeriod: "45s"}} |
    .files = [{path: "/etc/motd", content: "edge $HOME\n", mode: "0640"}]' && secret_is_readable early || return 1
  has_flag lab3 kube-scheduler --v=2 && has_flag lab2 kube-controller-manager threshold=500 && has_flag lab3 etcd --heartbeat-interval=150 &&
    contains <(kubectl -n kube-system get configmap kube-proxy -o yaml) 'syncPeriod: 45s' &&
    equal "the file" "$(on lab2 'stat -c %a /etc/motd; cat /etc/motd')" $'640\nedge $HOME' &&
    on lab1 grep -q resource.:.secrets /var/log/kubernetes/audit/audit.log &&
    equal "etcd's directory" "$(on lab1 stat -c %a:%U /var/lib/etcd)" 700:etcd && audited after
}
stopped_operation() { easel get operations -o json | jq -r '.items[] | select(.status.phase == "Stopped") | .metadata.name'; }
wrong_flag_undone() {
  ! change '.scheduler.extraArgs.misspelt = "1"' 2>"$WORK/stopped" && contains "$WORK/stopped" misspelt &&
    easel abort "$(stopped_operation)" --yes --wait && has_flag lab1 kube-scheduler --v=2
}
proxy_has_login() {
  printf 'ann:p@ss: w%%rd\n' >"$WORK/login"
  change 'del(.files) | .proxy = {https: "http://10.79.0.10:3128", login: true}' --proxy-login "$WORK/login" &&
    on lab3 'tr "\0" "\n" <"/proc/$(pgrep -x containerd)/environ"' >"$WORK/environment" &&
    equal "the proxy" "$(python3 -c 'import sys, urllib.parse; print(urllib.parse.unquote(sys.argv[1]))' "$(grep ^HTTPS_PROXY "$WORK/environment")")" \
      'HTTPS_PROXY=http://ann:p@ss: w%rd@10.79.0.10:3128' && equal "the file that was replaced" "$(on lab2 cat /etc/motd)" original
}

begin_scenario
phase "create three control planes, unencrypted" created
phase "turn encryption on" encrypted
phase "harden, with settings and files" hardened
phase "a misspelt flag is undone" wrong_flag_undone
phase "a proxy gets its login, a file leaves" proxy_has_login
end_scenario
