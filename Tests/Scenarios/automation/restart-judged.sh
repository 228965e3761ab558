#!/bin/bash
# Flags, files and programs with which a running service would not start again are named, and so are edits that no restart has tried.
# state: one-node
# deadline: 15

config=/etc/containerd/config.toml
automation_on
would_not_start WouldNotStart "(unknown flag: --max-pod)" "echo KUBELET_EXTRA_ARGS=--max-pod=9 >/etc/default/kubelet"
on lab1 "echo KUBELET_EXTRA_ARGS=--max-pods=90 >/etc/default/kubelet"
diagnosed Untried
on lab1 rm /etc/default/kubelet
would_not_start Damaged maxPods "echo 'maxPods: many' >>/var/lib/kubelet/config.yaml"
would_not_start Damaged "disables the plugin" "sed -i '1i disabled_plugins = [\"io.containerd.grpc.v1.cri\"]' $config"
would_not_start Damaged "cannot load it" "echo '[plugins' >>$config"
would_not_start Damaged "does not belong to" "cp $PKI/sa.key $PKI/front-proxy-client.key"
refused "a restart would fail" accept changes "$CLUSTER"
repaired

would_not_start "WouldNotStart CheckFailed" runc "mv /usr/sbin/runc /root/"
on lab1 mv /root/runc /usr/sbin/
healthy

would_not_start Damaged registry.mirrors "printf '%s\n' '[plugins.\"io.containerd.grpc.v1.cri\".registry.mirrors.a]' 'endpoint = [\"https://b\"]' >>$config"
edit_on lab1 $config 's/^.*mirrors.a\|^endpoint/# &/'
on lab1 "echo >>$KEYS"
easel accept changes "$CLUSTER" --yes --wait
diagnosed Untried config.toml
condition_is Restartable Unknown
on lab1 systemctl restart containerd
diagnosed Untried encryption.yaml
restart_api_server lab1
healthy

kubectl -n kube-system get configmap coredns -o yaml | sed 's/^\( *\)ready$/\1read/' | kubectl replace -f -
kubectl -n kube-system delete "$(running_dns_pods | sed -n 1p)"
diagnosed "Changed WouldNotStart" coredns
refused "CoreDNS cannot load it" accept changes "$CLUSTER"
repaired
