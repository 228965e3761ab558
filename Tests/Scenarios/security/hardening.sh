#!/bin/bash
# A cluster is hardened later, with settings for every component and a file. A misspelt flag is undone, and a proxy gets its login.
# state: unencrypted
# deadline: 20
# shellcheck disable=SC2016 # a $ in single quotes is for the hosts

has_flag() { on "$1" pgrep -af "$2" | contains "$3"; }
# AUDIT names a program that gets a host's name and `before` or `after`, such as a wrapper of kube-bench.
audited() { [[ -z ${AUDIT:-} ]] || "$AUDIT" lab1 "$1"; }

audited before
change '.settings |= (.encryptSecrets = true | .hardened = true | .scheduler.extraArgs = {v: "2"} |
  .controllerManager.extraArgs = {"terminated-pod-gc-threshold": "500"} | .etcd.extraArgs = {"heartbeat-interval": "150", "election-timeout": "1500"} |
  .kubeProxy.config = {iptables: {syncPeriod: "45s"}} | .files = [{path: "/etc/motd", content: "edge $HOME\n", mode: "0640"}])'
secret_is_readable early
has_flag lab3 kube-scheduler --v=2
has_flag lab2 kube-controller-manager threshold=500
has_flag lab3 etcd --heartbeat-interval=150
kubectl -n kube-system get configmap kube-proxy -o yaml | contains 'syncPeriod: 45s'
equal "the file" "$(on lab2 'stat -c %a /etc/motd; cat /etc/motd')" $'640\nedge $HOME'
on lab1 grep -q resource.:.secrets /var/log/kubernetes/audit/audit.log
equal "etcd's directory" "$(on lab1 stat -c %a:%U /var/lib/etcd)" 700:etcd
audited after

not change '.settings.scheduler.extraArgs.misspelt = "1"' 2>&1 | has misspelt
easel abort "$(stopped_operation)" --yes --wait
has_flag lab1 kube-scheduler --v=2

printf 'ann:p@ss: w%%rd\n' >"$WORK/login"
change '.settings |= (del(.files) | .proxy = {https: "http://10.79.0.10:3128", login: true})' --proxy-login "$WORK/login"
proxy=$(on lab3 'tr "\0" "\n" <"/proc/$(pgrep -x containerd)/environ"' | grep ^HTTPS_PROXY)
equal "the proxy" "$(python3 -c 'import sys, urllib.parse; print(urllib.parse.unquote(sys.argv[1]))' "$proxy")" \
  'HTTPS_PROXY=http://ann:p@ss: w%rd@10.79.0.10:3128'
equal "the file that was replaced" "$(on lab2 cat /etc/motd)" original
