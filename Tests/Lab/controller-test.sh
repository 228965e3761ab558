#!/bin/bash
# controller-test.sh maas|vsphere [day-two|PHASE...]: the life of a cluster in controller mode, on lab hosts that boot with cloud-init, with the
# real controllers as pods. PROGRAMS is the folder with their programs: see controller/README.md.
set -uo pipefail
ENVIRONMENT=$1
shift
: "${PROGRAMS:?names the folder with the controllers; see Tests/Lab/controller/README.md}"
export EASEL_LAB_HOSTS=lab1 EASEL_LAB_VERSIONS="1.33.4 1.34.0 1.34.3" LAB_STEP_LIMIT=2400
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=controller/life.sh
. "$here/controller/life.sh"
for part in requirements build controller/rig controller/day-two; do
  # shellcheck source=/dev/null
  . "$here/$part.sh"
done
THIRD=v${LAB_VERSIONS[2]}
fields=() profile=(--profile lab)
[[ $ENVIRONMENT != vsphere ]] || fields+=(--set controlPlaneAddress=10.79.0.100 --set datacenter=DC0 --set datastore=LocalDS_0
  --set resourcePool=DC0_C0/Resources --set 'network=VM Network')

kubectl() { in_lab "$KUBECTL" --kubeconfig "$WORK/kubeconfig" --cache-dir "$WORK/kubectl" --request-timeout 20s "$@"; }
host_of() { kubectl get node "$1" -o 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}' | sed 's/^10.79.0.2/lab/'; }
cut_power() { local host; host=$(host_of "$1") && "$here/controller/machine.sh" power-cut "$host"; }
stop_site() { kill_easel engine; }
stop_management() { "$here/lab.sh" power-cut lab1; }
start_management() { "$here/lab.sh" power-on lab1 && await 300 "the start of the management cluster" runs_providers; }
# After a boot, the pods' status is the old one for a while.
runs_providers() {
  prints '^4$' on lab1 pgrep -cf ^/manager &&
    on lab1 kubectl --kubeconfig /etc/kubernetes/admin.conf wait pods -A -l cluster.x-k8s.io/provider --for condition=Ready --timeout 10s
}
start_traffic() { serve traffic python3 "$here/controller/traffic.py"; }
deployed_hosts() { find "$LAB_STATE/hosts" -mindepth 1 -maxdepth 1 ! -name lab1 -printf '%f\n'; }

prepared() {
  build_machine_images && start_network && publish_controllers &&
    easel host add lab1 --ssh-config "$LAB_SSH_CONFIG" --yes --wait && "start_$ENVIRONMENT" && easel content pull "$THIRD" --provider "$ENVIRONMENT" &&
    add_profile lab 1 && add_profile plain 1 && add_profile plain 2 && easel management init lab --host lab1 --environment "$ENVIRONMENT" --yes
}

begin_scenario
trap '[[ -n ${LAB_KEEP:-} ]] || end_rig; finish' EXIT
[[ $# -gt 0 ]] || set -- prepared "${LIFE[@]}" removed
[[ $1 != day-two ]] || set -- prepared "${DAY_TWO[@]}"
for name in "$@"; do phase "${name//_/ }" "$name"; done
end_scenario
