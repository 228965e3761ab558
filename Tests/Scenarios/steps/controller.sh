# controller.sh: lab1 is a management cluster with the real controllers as pods, and other lab hosts boot with cloud-init on request; sourced.
# shellcheck shell=bash disable=SC2034 # life.sh uses the variables
export EASEL_LAB_HOSTS=lab1 EASEL_LAB_VERSIONS="1.33.4 1.34.0 1.34.3"
# shellcheck source=cluster.sh
. "$STEPS/cluster.sh"
# shellcheck source=../../Lab/controller/life.sh
. "$LAB_DIR/controller/life.sh"
# shellcheck source=../../Lab/controller/rig.sh
. "$LAB_DIR/controller/rig.sh"
# shellcheck source=../../Lab/controller/day-two.sh
. "$LAB_DIR/controller/day-two.sh"
THIRD=v${LAB_VERSIONS[2]}
PROFILE=(--profile lab)
STEP_LIMIT=1200

kubectl() { in_lab "$KUBECTL" --kubeconfig "$WORK/kubeconfig" --cache-dir "$WORK/kubectl" --request-timeout 20s "$@"; }
host_of() { kubectl get node "$1" -o 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}' | sed 's/^10.79.0.2/lab/'; }
cut_power() { local host; host=$(host_of "$1") && "$LAB_DIR/controller/machine.sh" power-cut "$host"; }
stop_site() { kill_easel engine; }
stop_management() { power_cut lab1; }
start_management() { "$LAB_DIR/lab.sh" power-on lab1 && await 300 "the start of the management cluster" runs_providers; }
# After a boot, the pods' status is the old one for a while.
runs_providers() {
  equal "the number of controllers" "$(on lab1 pgrep -cf ^/manager)" 4 &&
    on lab1 kubectl --kubeconfig /etc/kubernetes/admin.conf wait pods -A -l cluster.x-k8s.io/provider --for condition=Ready --timeout 10s
}
start_traffic() { serve traffic python3 "$LAB_DIR/controller/traffic.py"; }
deployed_hosts() { find "$LAB_STATE/hosts" -mindepth 1 -maxdepth 1 ! -name lab1 -printf '%f\n'; }

rig_started() { build_machine_images && start_network && serve_controllers; }
management_created() {
  easel content pull "$THIRD" --provider "$ENVIRONMENT" && add_profile lab 1 && add_profile plain 1 && add_profile plain 2 &&
    easel management init lab --host lab1 --environment "$ENVIRONMENT" --yes
}
