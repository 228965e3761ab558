#!/bin/bash
# A stack is upgraded by the cluster itself, while its site is cut off and its agent is killed twice. A missing image is named, and cured by
# the next version.
# state: free-hosts
# deadline: 15
. "$STEPS/stack.sh"

# The control plane asks itself: this works with the site cut off.
local_kubectl() {
  ip netns exec "$(lab_host_netns "$plane")" "$KUBECTL" --kubeconfig "$WORK/kubeconfig" --server "https://$(lab_address "$plane"):6443" "$@"
}
agent_says() { equal "$1" "$(local_kubectl -n easel-system get easelcluster "$CLUSTER" -o "jsonpath=$1")" "$2"; }

stack_created
plane=$(control_plane_hosts)
easel upgrade cluster "$CLUSTER" --profile edge-stack@1.1.0 --delete-data sensors --yes
eventually 120 "the new definition in the cluster" agent_says '{.spec.profile.version}' 1.1.0
on "$plane" pkill -KILL -f "'[c]luster-agent run'"
site_offline
not on "$plane" true
eventually 120 "the new version of 'web'" agent_says '{.status.addOns[?(@.name=="web")].version}' 1.1.0
local_kubectl -n easel-system delete pod -l app.kubernetes.io/name=easel-agent --wait=false | contains deleted
eventually 120 "the new add-on 'heartbeat'" agent_says '{.status.addOns[?(@.name=="heartbeat")].phase}' Healthy
site_online
# Whoever asks for what is being done waits for it.
easel upgrade cluster "$CLUSTER" --profile edge-stack@1.1.0 --yes --wait
equal "the add-ons" "$(add_ons)" "pods 1.0.0 Healthy, local-volumes 1.0.0 Healthy, web 1.1.0 Healthy, journal 1.0.0 Healthy, heartbeat 1.0.0 Healthy"
equal "what is left of 'sensors'" "$(kubectl get crd sensors.edge.example --ignore-not-found -o name)" ""

missing=${BUSYBOX%:*}:missing
mkdir "$WORK/versions"
for pair in "1.2.0=$missing" "1.2.1=$BUSYBOX"; do
  folder=$WORK/versions/${pair%=*}
  cp -r "$STACK/1.1.0" "$folder"
  sed -i "s/version: 1\\.1\\.0/version: ${pair%=*}/" "$folder/profile.yaml"
  sed -i "s|^image: .*|image: ${pair#*=}|" "$folder/web/values.yaml"
done
easel apply -f "$WORK/versions"
easel upgrade cluster "$CLUSTER" --profile edge-stack@1.2.0 --yes
eventually 60 "the name of the missing image" says "$missing" easel get addons --cluster "$CLUSTER"
easel abort "$(open_operation)" --yes --wait
easel upgrade cluster "$CLUSTER" --profile edge-stack@1.2.1 --yes --wait
equal "the add-ons" "$(add_ons)" "pods 1.0.0 Healthy, local-volumes 1.0.0 Healthy, web 1.2.1 Healthy, journal 1.0.0 Healthy, heartbeat 1.0.0 Healthy"
