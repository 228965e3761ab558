#!/bin/bash
# Easel installs the package and starts the service that an add-on requires, also on a node that joins later. It stops for a need that it
# cannot provide, and continues when the host has it.
# state: minimal
# deadline: 15

give_service() {
  printf '%s\n' '[Service]' 'ExecStart=/bin/sleep infinity' '[Install]' 'WantedBy=multi-user.target' | on "$1" 'cat >/etc/systemd/system/till.service'
}
is_provided() { on "$1" 'command -v conntrack && systemctl is-active till && systemctl is-enabled till'; }

mkdir "$WORK/till"
echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: till}}' >"$WORK/till/objects.yaml"
cat >"$WORK/till/profile.yaml" <<END
apiVersion: easel.internal/v1
kind: Profile
metadata: {name: till}
spec:
  version: 1.0.0
  layers:
    - name: till
      kind: addon
      version: 1.0.0
      manifests: [objects.yaml]
      requires: [{program: conntrack, packages: {apt: conntrack}}, {service: till}]
END
add lab1
add lab2
easel apply -f "$WORK/till"
give_service lab1
on lab1 '! command -v conntrack'
easel create cluster "$CLUSTER" --workers 0 --addon-profile till --version "$SECOND" --yes --wait
is_provided lab1
save_kubeconfig
kubectl get configmap till

exits 1 easel scale cluster "$CLUSTER" --workers 1 --yes --wait | has 'an add-on needs .*till.*which the host lacks'
give_service lab2
easel retry "$(open_operation)" --yes --wait
is_provided lab2
