#!/bin/bash
# An arm64 host with the traps of a Raspberry Pi 5 is warned of, and refused without its memory cgroup. It then joins an x86-64 control plane
# as a worker, passes the check, runs a pod of an image for both architectures, and leaves.
# state: hosts
# deadline: 60
# load: all
# needs: PROGRAMS/arm64/1.34.3/kubelet
# real: an emulated Debian 13 for arm64, with its own kernel and pages of 16 KiB; the caller's Kubernetes for arm64
# stand-ins: programs that fail, for the arm64 programs and images that a worker does not start
. "$STEPS/arm64.sh"

# The operation is Blocked while its host does not respond.
awaits_retry() { [[ -n $(stopped_operation) ]]; }
checked() { easel check cluster "$CLUSTER" >>"$WORK/checks" 2>&1 || { tail -n 5 "$WORK/checks"; return 1; }; }

create_arm64_host
publish_for_arm64 "$PROGRAMS/arm64/${SECOND#v}" "${SECOND#v}"
arm64_start box1 cgroup_disable=memory

easel site init --name lab
easel host add lab1 lab2 --ssh-config "$LAB_SSH_CONFIG" --yes --wait
easel create cluster "$CLUSTER" --control-plane-hosts lab1 --workers 1 --version "$SECOND" --yes --wait
exits 0 easel host add box1 --ssh-config "$LAB_SSH_CONFIG" --yes --wait | tee "$WORK/added"
has "cgroup_enable=memory" <"$WORK/added"
has "memory pages above 4 KiB" <"$WORK/added"
equal "the architecture of box1" "$(host_field box1 .status.inventory.architecture)" aarch64
says "another architecture" easel scale cluster "$CLUSTER" --workers 2 --dry-run
exits 1 easel scale cluster "$CLUSTER" --workers 2 --worker-hosts box1 --yes --wait | has "needs the memory cgroup"

on box1 sync
arm64_start box1
eventually 180 "the return of box1" awaits_retry
easel retry "$(stopped_operation)" --yes --wait
# The emulated host can be too slow for a poll while it starts pods.
eventually 900 "a check" checked
cat "$WORK/checks"
equal "the nodes in the check" "$(cluster_json | jq .status.check.nodes)" 3

save_kubeconfig
easel content pull --image "$BUSYBOX"
change ".settings.images = [\"$BUSYBOX\"]"
kubectl run machine --image "$BUSYBOX" --restart Never --overrides '{"spec": {"nodeSelector": {"kubernetes.io/arch": "arm64"}}}' --command -- uname -m
kubectl wait pod/machine --for 'jsonpath={.status.phase}=Succeeded' --timeout 5m
equal "the pod's machine" "$(kubectl logs machine)" aarch64
kubectl delete pod machine

easel remove machine "$(machine_on box1)" --yes --wait
exits 1 on box1 pgrep -a kube
