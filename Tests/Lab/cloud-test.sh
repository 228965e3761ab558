#!/bin/bash
# cloud-test.sh: plays the life of a cluster in controller mode in your own account. It costs money. controller/README.md lists its variables.
set -uo pipefail
: "${ENVIRONMENT:?names the environment, such as aws}" "${MANAGEMENT:?names the kubeconfig of a management cluster}"
: "${VERSIONS:?names three versions that have images, the second in the next minor, such as v1.34.3 v1.35.1 v1.35.2}"
STEPS=$(cd "$(dirname "$0")/../Scenarios/steps" && pwd)
# shellcheck source=../Scenarios/steps/cluster.sh
. "$STEPS/cluster.sh"
# shellcheck source=controller/life.sh
. "$LAB_DIR/controller/life.sh"
EASEL=${EASEL:-$LAB_CHECKOUT/bin/easel}
for program in kubectl jq; do type -P "$program" >/dev/null || die "needs $program on the PATH"; done
read -r FIRST SECOND THIRD <<<"$VERSIONS"
eval "FIELDS=(${FIELDS:-}) account=(${ACCOUNT:-})"
CLUSTER=easel-test-$RANDOM SLOWNESS=4 WORK=$(mktemp -d "$PWD/cloud-test.XXXXXX") LAB_HOSTS=()
PROFILE=(--addon-profile web)

easel() { "$EASEL" --state "$WORK/site" "$@"; }
kubectl() { command kubectl --kubeconfig "$WORK/kubeconfig" --request-timeout 20s "$@"; }
stop_site() {
  local pid
  pid=$(sed -n 's/.*\[\([0-9]*\)\] leads under epoch.*/\1/p' "$WORK/site/engine.log" | tail -n 1)
  grep -qsaF "$WORK/site" "/proc/$pid/cmdline" && kill -KILL "$pid"
}
# It is yours, so it stays on. It has nothing of the cluster.
stop_management() { ! command kubectl --kubeconfig "$MANAGEMENT" -n default get clusters.cluster.x-k8s.io "$CLUSTER" 2>/dev/null; }
# The machine stays dead also if its provider switches it on again.
cut_power() {
  kubectl debug "node/$1" --profile sysadmin --image "$BUSYBOX" -- nsenter -t 1 -m sh -c 'systemctl mask kubelet; systemctl poweroff -ff'
}
# Machines in a cloud have private addresses, so the requests go through the API servers. One that these do not answer is not counted.
request_forever() {
  local since=$SECONDS error
  while sleep 1; do
    if error=$(kubectl get --raw /api/v1/namespaces/default/services/web:80/proxy/hostname 2>&1); then echo "$SECONDS - 0 1"; fi
    if [[ $error == *"no endpoints"* || $error == *"trying to reach service"* ]]; then echo "$SECONDS all $((SECONDS - since))"; else since=$SECONDS; fi
  done
}
start_traffic() { request_forever >>"$WORK/traffic.log" & record_process $! "$WORK/traffic.pid"; }

is_deleted() { easel get clusters -o json | jq -e '.items == []' >/dev/null; }
clean_up() {
  local status=$? operation
  trap '' INT TERM HUP
  end_recorded "$WORK/traffic.pid" TERM
  if [[ -d $WORK/site ]] && ! is_deleted; then
    ! operation=$(open_operation) || easel abort "$operation" --yes --wait
    is_deleted || easel delete cluster "$CLUSTER" --yes --wait || easel retry "$(open_operation)" --yes --wait ||
      { easel describe operation "$(open_operation)" | grep -q 'gone for good' && easel skip "$(open_operation)" --yes --wait; }
    easel events | tail -n 5
    is_deleted || die "$CLUSTER STILL EXISTS AND COSTS MONEY. Continue with: $EASEL --state $WORK/site diagnose $CLUSTER"
  fi
  rm -rf "$WORK"
  exit "$status"
}
trap clean_up EXIT
trap 'exit 130' INT TERM HUP

cat <<END
This installs Cluster API in the cluster of $MANAGEMENT, where it stays, and creates the cluster $CLUSTER in $ENVIRONMENT:
up to 7 machines at a time and 19 in all, with their disks, and the networks and load balancer that the environment needs.
It deletes them at the end, also after a failure or an interruption.
END
read -rp "Continue? [y/N] " answer && [[ $answer == y ]] || exit 1
install -D "$LAB_DIR/controller/web.yaml" "$WORK/web/web.yaml"
cat >"$WORK/web/profile.yaml" <<END
apiVersion: easel.internal/v1
kind: Profile
metadata: {name: web}
spec: {version: 1.0.0, layers: [{name: web, kind: addon, version: 1.0.0, manifests: [web.yaml]}]}
END
# shellcheck disable=SC2154 # set by eval
easel site init && easel account add test --environment "$ENVIRONMENT" "${account[@]}" --yes && easel apply -f "$WORK/web" --yes &&
  easel management init test --kubeconfig "$MANAGEMENT" --environment "$ENVIRONMENT" --yes || exit 1
for name in "created $FIRST" upgraded controllers_cut worker_replaced_alone edited_alone autoscaled_alone followed; do
  echo "==> $name"
  $name || exit 1
done
