#!/bin/bash
# On the managed cluster, a newer package replaces no kubelet, certificates are renewed, a lost file is repaired, and the only worker and the
# control plane that the endpoint named are replaced by ones with the same settings. When it is forgotten, kubeadm still works, and a host returns to
# its packages as the manual says.
# state: kubeadm-packaged
# deadline: 20
# load: all
# files: docs/guides/adopt.md
# shellcheck disable=SC2016 # hosts expand what is in single quotes

kubelet_is() { equal "the kubelet of $1" "$(on "$1" '/proc/$(systemctl show -P MainPID kubelet)/exe --version')" "Kubernetes $2"; }

DROP_IN=/etc/systemd/system/kubelet.service.d/30-memory.conf
for host in lab1 lab2 lab3 lab4; do
  on $host "mkdir -p ${DROP_IN%/*} && printf '[Service]\nEnvironment=GOGC=77\n' >$DROP_IN && systemctl daemon-reload && systemctl restart kubelet"
done
admin label node lab4 topology.kubernetes.io/zone=b
watched
repairs_off
easel adopt cluster "$CLUSTER" --manage --yes --wait

HAND_VERSION=$SECOND by_hand lab4 packages kubelet
on lab4 systemctl restart kubelet
kubelet_is lab4 "$FIRST"
healthy

on lab2 kubeadm certs renew scheduler.conf
diagnosed CertificatesExpiring "kube-scheduler on lab2 still uses its old certificate"
easel renew certificates "$CLUSTER" --yes --wait
on lab3 rm "$MANIFESTS/kube-scheduler.yaml"
eventually 120 "the finding" says kube-scheduler easel diagnose "$CLUSTER"
easel repair cluster "$CLUSTER" --yes --wait
healthy
settings_survive lab1 lab2 lab3 lab4

easel replace machine "$(machine_on lab4)" --with lab4 --yes --wait
equal "the zone of lab4" "$(admin get node lab4 -o 'jsonpath={.metadata.labels.topology\.kubernetes\.io/zone}')" b
easel host add lab5 --ssh-config "$LAB_SSH_CONFIG" --yes --wait
easel replace machine "$(machine_on lab1)" --with lab5 --yes --wait
ADMIN_HOST=lab2
equal "the changed files of lab1's package" "$(on lab1 dpkg -V kubernetes-cni)" ""
for host in lab4 lab5; do on $host 'xargs -0 </proc/$(systemctl show -P MainPID kubelet)/environ' | contains GOGC=77; done
for host in lab2 lab3 lab4 lab5; do on $host getent ahosts "$ENDPOINT" | lacks "$(lab_address lab1)"; done
settings_survive lab2 lab3 lab4 lab5
healthy

easel forget cluster "$CLUSTER" --yes --wait
not on lab2 test -e /usr/local/bin/easel-agent
on lab2 kubeadm certs check-expiration
on lab2 kubeadm upgrade node --patches /etc/easel/patches
sed -n '/^rm \/usr\/local/,/^systemctl/p' "$LAB_CHECKOUT/docs/guides/adopt.md" | on lab2 bash -e
equal "the kubelet's program" "$(on lab2 'readlink /proc/$(systemctl show -P MainPID kubelet)/exe')" /usr/bin/kubelet
eventually 240 "the nodes" nodes_are_ready 4
eventually 240 "the pods" pods_are_ready
settings_survive lab2 lab3 lab4 lab5
