#!/bin/bash
# lab-test.sh [--short]: drives Easel from hosts to a cluster and back on real hosts, and prints what each phase took.
# Every client runs inside the lab's namespace. The lab is brought up, and taken down again, if it was not up.
# --short, which CI uses, runs the phases that are marked `short` instead of those marked `long`.
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=settings.sh
. "$here/settings.sh"
# shellcheck source=disasters.sh
. "$here/disasters.sh"
# shellcheck source=timing.sh
. "$here/timing.sh"
# shellcheck source=dashboard.sh
. "$here/dashboard.sh"

# --- phases --------------------------------------------------------------------------------------------------------------

machine_is_refused() {
  local output
  route_refuses || fail "not tried: the machine's own namespace has a route to the lab" || return 1
  output=$(LC_ALL=C timeout 2 bash -c "exec 3<>/dev/tcp/$(lab_address lab1)/22" 2>&1) && { fail "connected"; return 1; }
  [[ $output == *"No route to host"* || $output == *"Network is unreachable"* ]] || fail "$output"
}
# This engine leads until a phase kills it.
start_engine() { ip netns exec "$LAB_NETNS" "$EASEL" --state "$WORK/site" engine >>"$WORK/leader.log" 2>&1 & }
hosts_added() {
  easel site init --name lab || return 1
  start_engine
  # One control plane has a read-only /usr, in every boot. The standard layout stays on the others.
  install -D -m 0644 /dev/stdin "$(host_root lab3)/etc/systemd/system/lab-boot.service.d/usr.conf" <<<$'[Service]\nExecStartPost=mount --bind -o ro /usr /usr'
  # kube-proxy mounts /lib/modules, which a real host has and containerd could not create there.
  on lab3 'mkdir -p /lib/modules && mount --bind -o ro /usr /usr && test ! -w /usr/local' || return 1
  ! easel host add lab1 --address "$(lab_address lab1)" --user root --ssh-config "$LAB_SSH_CONFIG_UNKNOWN" \
    --host-key SHA256:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA --yes 2>"$WORK/refused" || { fail "a wrong host key was accepted"; return 1; }
  add_hosts || return 1
  easel site set --downloads forbid || return 1
  ! easel create cluster "$CLUSTER" --control-plane 1 --version "$FIRST" --yes 2>"$WORK/refused" || { fail "a cluster of nothing was accepted"; return 1; }
  grep -q "downloads are forbidden" "$WORK/refused"
}
# The site itself has no network: a stick brings all that a new cluster needs.
content_carried() {
  easel content pull "$FIRST" --image "$BUSYBOX" --to "$WORK/stick" && internet_off || return 1
  ! in_lab curl -s --max-time 2 "http://$LAB_INTERNET" || { fail "there still is a network"; return 1; }
  easel content add "$WORK/stick"
}
# The same for an upgrade, which wants the difference and no more.
difference_carried() {
  easel content wanted --version "$SECOND" >"$WORK/wanted.json" && rm -r "$WORK/stick" && internet_on || return 1
  easel content pull --for "$WORK/wanted.json" --to "$WORK/stick" && internet_off || return 1
  # One more than kubeadm lists: etcd's release in between.
  equal "the number of images on the stick" "$(find "$WORK/stick/images" -name '*.tar' | wc -l)" \
    "$(($(comm -13 <(images_of "$FIRST" | sort) <(images_of "$SECOND" | sort) | wc -l) + 1))" && easel content add "$WORK/stick"
}
# lab4 is the host with the newer Debian: it stays the worker.
created() {
  back_up_site empty || return 1
  easel create cluster "$CLUSTER" --control-plane 1 --workers 1 --worker-hosts lab4 --version "$FIRST" \
    --image "$BUSYBOX" --kubelet-arg max-pods=77 --api-server-arg event-ttl=2h --cert-san api.plant.example --yes --wait || return 1
  members_are 1 1 "$FIRST" && pod_runs "$FIRST"
}
# The hosts' resolv.conf is empty. settings-test.sh has the other settings, and their changes.
settings_hold() { service_resolves lab4 && max_pods_are lab4 77 && api_servers_have --event-ttl=2h api.plant.example; }
edit_named() { edited_by_hand lab4 /etc/containerd/config.toml upgrade cluster "$CLUSTER" --version "$SECOND"; }
settings_kept() { settings_hold && edit_is_saved lab4 /etc/containerd/config.toml; }
# The site returns to the time before the cluster, and does what docs/store.md advises.
adopted_after_restore() {
  restore_site empty && easel adopt cluster "$CLUSTER" --via "$(control_plane_hosts)" --yes --wait || return 1
  start_engine
  members_are 1 1 "$FIRST"
}
# Every host gets this agent under another build ID. upgrade-test.sh does the same with the released agents.
agents_upgraded() {
  local host
  printf '\4\0\0\0\24\0\0\0\3\0\0\0GNU\0%020d' 0 >"$WORK/build-id"
  objcopy --update-section .note.gnu.build-id="$WORK/build-id" "$EASEL-agent" "$WORK/other-agent" || return 1
  for host in "${LAB_HOSTS[@]}"; do
    install_agent "$WORK/other-agent" "$host" || return 1
  done
  eventually 60 "the other build on all hosts" agents_are "$(agent_build "$WORK/other-agent")" "${LAB_HOSTS[@]}" &&
    easel host upgrade --all --yes --wait && agents_are "$(agent_build "$EASEL-agent")" "${LAB_HOSTS[@]}"
}
scaled() {
  easel scale cluster "$CLUSTER" --control-plane 3 --yes --wait || return 1
  members_are 3 1 "$1"
}
backup_taken() {
  write_data before && easel backup cluster "$CLUSTER" --from "$(machine_on lab3)" --wait &&
    on lab3 test -s "/var/lib/easel-backup/$(newest_backup)/etcd.db"
}
image_is() { grep -q "kube-apiserver:$2" "$(host_root "$1")/etc/kubernetes/manifests/kube-apiserver.yaml"; }
any_image_is() { local host; for host in $(control_plane_hosts); do image_is "$host" "$1" && return; done; return 1; }
upgrading_host() {                     # a control-plane host still on the old version whose new kubeadm is already at work
  local host
  for host in $(control_plane_hosts); do
    image_is "$host" "$FIRST" && on "$host" pgrep -f "'[k]ubeadm upgrade'" >/dev/null && { echo "$host"; return; }
  done
  return 1
}
disturbed_upgrade() {
  local worker follower victim status
  worker=$(workers | head -n 1)
  # not through a function: a background function is a subshell, and the record would be of that
  ip netns exec "$LAB_NETNS" bash "$here/poll.sh" "$(host_root "$worker")" "$ENDPOINT" $(control_plane_addresses) >"$WORK/poll" &
  local poll=$!
  record_process "$poll" "$WORK/poll.pid"
  easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes || return 1

  eventually 900 "work on the first host" any_upgrade_at_work || return 1
  kill_easel engine || { fail "no engine was running"; return 1; }
  easel engine --until-idle >"$WORK/engine.log" 2>&1 &
  follower=$!

  eventually 900 "the first control plane at $SECOND" any_image_is "$SECOND" || return 1
  kill_easel ssh || { fail "no ssh was running"; return 1; }
  eventually 900 "an upgrade running on another control plane" upgrading_host || return 1
  victim=$(upgrading_host)
  echo "    kill -9 the agent on $victim"
  on "$victim" systemctl kill --kill-who=all --signal=KILL easel-agent

  eventually 900 "an upgrade running again" upgrading_host || return 1
  victim=$(upgrading_host)
  echo "    reboot $victim"
  on "$victim" systemctl reboot

  wait "$follower" || { fail "the engine ended with status $?"; tail -n 20 "$WORK/engine.log" >&2; }
  eventually "$STEP_LIMIT" "the end of the upgrade" upgrade_is_over
  status=$?
  end_recorded "$WORK/poll.pid" TERM
  wait "$poll" 2>/dev/null
  outages
  [[ $status == 0 ]] && members_are 3 1 "$SECOND" && backed_up
}
any_upgrade_at_work() { local host; for host in $(control_plane_hosts); do on "$host" pgrep -f "'[k]ubeadm upgrade'" && return; done; return 1; }
upgrade_is_over() { [[ $(cluster_phase) == Running && $(nodes_at "$SECOND") == 4 ]]; }
outages() {
  awk 'function close_gap(k) { if (since[k]) { d = last - since[k]; total[k] += d; n[k]++; if (d > longest[k]) longest[k] = d; since[k] = 0 } }
    NF == 3 { last = $1; for (k = 2; k <= 3; k++) if ($k) close_gap(k); else if (!since[k]) since[k] = $1 }
    END { for (k = 2; k <= 3; k++) close_gap(k)
      printf "    outage of the endpoint: %d times, %.1f s in all, longest %.1f s\n", n[2], total[2], longest[2]
      printf "    outage of every member: %d times, %.1f s in all, longest %.1f s (%d polls)\n", n[3], total[3], longest[3], NR }' "$WORK/poll" |
    tee "$WORK/outages"
}
# The log is followed over the reboot: what the kubelet says in the new boot must come through the same command.
rebooted_worker() {
  local worker before status=0
  worker=$(workers | head -n 1)
  before=$(on "$worker" cat /proc/sys/kernel/random/boot_id) || return 1
  # not through a function: a background function is a subshell, and the record would be of that
  ip netns exec "$LAB_NETNS" timeout --foreground "$STEP_LIMIT" "$EASEL" --state "$WORK/site" logs "$worker/kubelet.service" --follow \
    >"$WORK/kubelet.log" 2>"$WORK/kubelet.err" &
  record_process "$!" "$WORK/follow.pid"
  eventually 60 "the kubelet's log" test -s "$WORK/kubelet.log" || return 1
  easel host reboot "$worker" --yes --wait || status=1
  if [[ $status == 0 ]]; then
    [[ $(on "$worker" cat /proc/sys/kernel/random/boot_id) != "$before" ]] || { fail "$worker is in the same boot"; status=1; }
    last_word=$(on "$worker" journalctl -q --no-pager -n 1 -o short-iso -u kubelet.service | cut -c1-60)
    [[ -n $last_word ]] && eventually 60 "the last word of the new boot in the followed log" followed_word || status=1
  fi
  end_recorded "$WORK/follow.pid" TERM
  [[ $status == 0 ]] && members_are 3 1 "$SECOND" && easel host units "$worker" | grep -E '^kubelet +active' >/dev/null &&
    equal "the number of cordoned nodes" "$(kubectl get nodes --no-headers | grep -c SchedulingDisabled)" 0
}
followed_word() { grep -qF -e "$last_word" "$WORK/kubelet.log"; }
# Off on request is no trouble of the cluster's; what comes back, comes back cordoned, until the operator says otherwise.
shut_down_worker() {
  local worker
  worker=$(workers | head -n 1)
  easel host shutdown "$worker" --yes --wait || return 1
  recorded_process "$(lab_host_dir "$worker")/supervisor.pid" >/dev/null && { fail "$worker is still running"; return 1; }
  equal "why $worker is silent" "$(host_field "$worker" '.status.conditions[] | select(.type == "Reachable") | .reason')" ShutDown || return 1
  equal "the cluster's phase" "$(cluster_phase)" Running || return 1
  "$here/lab.sh" power-on "$worker" || return 1
  easel engine --until-idle 2>"$WORK/engine.log" || return 1
  equal "the phase of $worker" "$(host_field "$worker" .status.phase)" Ready || return 1
  equal "the number of cordoned nodes" "$(kubectl get nodes --no-headers | grep -c SchedulingDisabled)" 1 || return 1
  easel uncordon "$worker" --yes --wait || return 1
  equal "the number of cordoned nodes" "$(kubectl get nodes --no-headers | grep -c SchedulingDisabled)" 0 && members_are 3 1 "$SECOND"
}
worker_removed_and_back() {
  local worker
  worker=$(workers | head -n 1)
  easel scale cluster "$CLUSTER" --workers 0 --yes --wait || return 1
  members_are 3 0 "$SECOND" && host_is_clean "$worker" || return 1
  easel scale cluster "$CLUSTER" --workers 1 --yes --wait || return 1
  members_are 3 1 "$SECOND" && pod_runs "$SECOND"
}
# kubeadm's certificates and the kubelets' are new afterwards, and the API answers with them.
certificates() {
  local host
  for host in "${LAB_HOSTS[@]}"; do
    sha256sum "$(host_root "$host")"/etc/kubernetes/pki/{,etcd/}{apiserver,server}.crt "$(host_root "$host")/var/lib/kubelet/pki/kubelet.crt" 2>/dev/null
  done | sort
}
renewed() {
  local before
  before=$(certificates)
  easel renew certificates "$CLUSTER" --yes --wait || return 1
  [[ -n $before && -z $(comm -12 <(echo "$before") <(certificates)) ]] || { fail "some certificates are still the old ones"; return 1; }
  easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" && pod_runs "$FIRST"
}
# Another state directory, which knows nothing but one host's address and key, takes the running cluster over and changes it. The first
# one's change is refused by the hosts and names the adopter; then it takes the cluster back.
adopted_and_taken_back() {
  local via worker key output
  via=$(control_plane_hosts | head -n 1) worker=$(workers | head -n 1)
  key=LAB_HOST_KEY_$via
  second_site site init --name second --content "$WORK/site/content" || return 1
  second_site adopt cluster "$CLUSTER" --via "$via=$(lab_address "$via")" --host-key "$via=${!key}" \
    --user "$([[ $via == lab2 ]] && echo admin || { [[ $via == lab3 ]] && echo op || echo root; })" \
    --ssh-config "$LAB_SSH_CONFIG_UNKNOWN" --yes --wait || return 1
  equal "the adopted cluster's phase" "$(second_site get cluster "$CLUSTER" -o json | jq -r .status.phase)" Running || return 1
  second_site cordon "$worker" --yes --wait || return 1
  equal "the worker's cordon" "$(kubectl get node "$worker" -o 'jsonpath={.spec.unschedulable}')" true || return 1
  output=$(easel uncordon "$worker" --yes --wait 2>&1) && { fail "the former owner's change went through"; return 1; }
  [[ $output == *"site second"* ]] || { fail "the adopter is not named: $output"; return 1; }
  equal "the worker's cordon" "$(kubectl get node "$worker" -o 'jsonpath={.spec.unschedulable}')" true || return 1
  easel adopt cluster "$CLUSTER" --via "$via" --yes --wait || return 1
  easel uncordon "$worker" --yes --wait || return 1
  output=$(second_site cordon "$worker" --yes --wait 2>&1) && { fail "the second site's change went through"; return 1; }
  [[ $output == *"site lab"* ]] || { fail "the owner is not named: $output"; return 1; }
  members_are 3 1 "$SECOND"
}

# --- a whole stack from one profile: examples/edge-stack

add_ons() {                            # each with its version and phase
  easel get addons --cluster "$CLUSTER" -o json | jq -r '[.items[] | "\(.metadata.name) \(.status.version) \(.status.phase)"] | join(", ")'
}
# The control plane asks itself: this works with the site cut off.
local_kubectl() {
  local host
  host=$(control_plane_hosts)
  ip netns exec "$(lab_host_netns "$host")" "$KUBECTL" --kubeconfig "$WORK/kubeconfig" --server "https://$(lab_address "$host"):6443" "$@"
}
agent_says() { [[ $(local_kubectl -n easel-system get easelcluster "$CLUSTER" -o "jsonpath=$1") == "$2" ]]; }

# The example, with a layer that connects the pods instead of the built-in network.
stack_with_network() {
  local version
  rm -rf "$STACK" && cp -r "$LAB_CHECKOUT/examples/edge-stack" "$STACK" || return 1
  for version in 1.0.0 1.1.0; do
    cp "$here/pod-network.yaml" "$STACK/$version/" &&
      sed -i 's/^    - name: local-volumes$/    - {name: pods, kind: network, version: 1.0.0, namespace: kube-system, manifests: [pod-network.yaml]}\n&/' \
        "$STACK/$version/profile.yaml" || return 1
  done
}
# Now with a network, and without content but for the add-ons' images and helm: the operation fetches Kubernetes, in the newest patch
# that is published.
stack_created() {
  internet_on && stack_with_network || return 1
  easel content remove "$FIRST" && easel content remove "$SECOND" && easel site set --downloads ask &&
    easel content pull --profile "$STACK" && easel apply -f "$STACK" || return 1
  easel create cluster "$CLUSTER" --profile edge-stack@1.0.0 --control-plane 1 --workers 1 --version "${SECOND%.*}" --yes --wait || return 1
  members_are 1 1 "$SECOND" &&
    equal "the add-ons" "$(add_ons)" "pods 1.0.0 Healthy, local-volumes 1.0.0 Healthy, web 1.0.0 Healthy, sensors 1.0.0 Healthy, journal 1.0.0 Healthy"
}
# The agent is killed twice, and nobody but the cluster itself can finish: the site is cut off when the definition has arrived.
stack_upgraded() {
  local status=0
  easel upgrade cluster "$CLUSTER" --profile edge-stack@1.1.0 --delete-data sensors --yes || return 1
  eventually 120 "the new definition in the cluster" agent_says '{.spec.profile.version}' 1.1.0 || return 1
  echo "    kill -9 the cluster's agent, cut the site off"
  on "$(control_plane_hosts)" pkill -KILL -f "'[c]luster-agent run'" || { fail "it was not running"; return 1; }
  site_offline
  finished_alone || status=1
  site_online
  # The same again: whoever asks for what is being done waits for it.
  [[ $status == 0 ]] && easel upgrade cluster "$CLUSTER" --profile edge-stack@1.1.0 --yes --wait || return 1
  equal "the add-ons" "$(add_ons)" "pods 1.0.0 Healthy, local-volumes 1.0.0 Healthy, web 1.1.0 Healthy, journal 1.0.0 Healthy, heartbeat 1.0.0 Healthy" &&
    equal "what is left of 'sensors'" "$(kubectl get crd sensors.edge.example --ignore-not-found -o name)" ""
}
finished_alone() {
  ! on "$(control_plane_hosts)" true 2>/dev/null || { fail "the site still reaches its hosts"; return 1; }
  eventually 120 "the new version of 'web'" agent_says '{.status.addOns[?(@.name=="web")].version}' 1.1.0 || return 1
  echo "    delete the pod of the cluster's agent"
  local_kubectl -n easel-system delete pod -l app.kubernetes.io/name=easel-agent --wait=false &&
    eventually 120 "the new add-on 'heartbeat'" agent_says '{.status.addOns[?(@.name=="heartbeat")].phase}' Healthy
}
# next_version VERSION IMAGE: in $WORK/versions, with another image for the web page.
next_version() {
  local folder=$WORK/versions/$1
  mkdir -p "$WORK/versions" && cp -r "$STACK/1.1.0" "$folder" || return 1
  sed -i "s/version: 1\\.1\\.0/version: $1/" "$folder/profile.yaml"
  sed -i "s|^image: .*|image: $2|" "$folder/web/values.yaml"
}
missing_image_cured() {
  local image=registry.k8s.io/e2e-test-images/busybox
  next_version 1.2.0 "$image:missing" && next_version 1.2.1 "$image:1.29-4" && easel apply -f "$WORK/versions" || return 1
  easel upgrade cluster "$CLUSTER" --profile edge-stack@1.2.0 --yes || return 1
  eventually 60 "the name of the missing image in 'easel get addons'" missing_image_is_named "$image:missing" || return 1
  easel get addons --cluster "$CLUSTER" | grep web
  easel abort "$(easel get cluster "$CLUSTER" -o json | jq -r .status.operation)" --yes --wait || return 1
  easel upgrade cluster "$CLUSTER" --profile edge-stack@1.2.1 --yes --wait || return 1
  equal "the add-ons" "$(add_ons)" "pods 1.0.0 Healthy, local-volumes 1.0.0 Healthy, web 1.2.1 Healthy, journal 1.0.0 Healthy, heartbeat 1.0.0 Healthy"
}
missing_image_is_named() { easel get addons --cluster "$CLUSTER" | grep -F "$1"; }
# The state directory is away, and no engine runs: only the cluster itself can bring an add-on back.
repaired_without_site() {
  local status=0
  kill_easel engine
  mv "$WORK/site" "$WORK/away" && kubectl -n edge delete deployment web && kubectl -n edge delete service web || return 1
  eventually 60 "the deployment 'web' back" kubectl -n edge rollout status deployment/web --timeout=1s &&
    eventually 60 "the service 'web' back" kubectl -n edge get service web || status=1
  mv "$WORK/away" "$WORK/site"
  return "$status"
}
# A volume in a folder of a host is the operator's: it outlives the cluster.
stack_deleted() {
  local host status=0
  host=$(control_plane_hosts)
  easel delete cluster "$CLUSTER" --yes --wait || return 1
  on "$host" 'test -s /var/lib/edge-stack/volume-1/times && rm -r /var/lib/edge-stack' || { fail "the journal's data is gone"; status=1; }
  for host in "${LAB_HOSTS[@]}"; do host_is_clean "$host" || status=1; done
  easel audit verify && return "$status"
}

mode=${1:-}
[[ -z $mode || $mode == --short ]] || die "usage: lab-test.sh [--short]"
long() { [[ $mode == --short ]] || "$@"; }
short() { [[ $mode != --short ]] || "$@"; }

begin_scenario
STACK=$WORK/stack

phase "the machine itself cannot reach the lab" machine_is_refused
phase "four hosts added over ssh" hosts_added
phase "content carried to a site without a network" content_carried
phase "cluster created, 1 + 1, a pod runs" created
phase "a pod resolves a service, settings hold" settings_hold
phase "a crashing pod and its log in the console" crash_shown
phase "pods listed as kubectl prints them" pods_as_kubectl_prints_them
long phase "site restored, the same drain evicts again" drained_after_restore "$FIRST"
long phase "older site restored, cluster adopted" adopted_after_restore
phase "agents upgraded" agents_upgraded
long phase "certificates renewed" renewed
long phase "scaled to 3 control planes" scaled "$FIRST"
phase "content for the upgrade carried" difference_carried
phase "the upgrade's plan names a hand edit" edit_named
long phase "upgraded to $SECOND under kill and reboot" disturbed_upgrade
short phase "upgraded to $SECOND" two_nodes_upgraded
short phase "scaled to 3 control planes" scaled "$SECOND"
phase "settings kept, the hand edit saved" settings_kept
phase "backed up on request" backup_taken
long phase "adopted by another site and taken back" adopted_and_taken_back
long phase "worker rebooted, its kubelet's log followed" rebooted_worker
long phase "worker shut down and powered on" shut_down_worker
long phase "worker removed and added back" worker_removed_and_back
phase "backup restored under kill" restored "$SECOND" 3 1
phase "quorum lost, recovered under kill" recovered "$SECOND" 1
phase "cluster deleted, hosts clean" deleted
phase "hosts used again: a stack, content downloaded" stack_created
long phase "stack upgraded while its agent is killed" stack_upgraded
long phase "missing image named, cured by the next version" missing_image_cured
phase "add-on repaired without the site" repaired_without_site
phase "stack deleted, hosts clean" stack_deleted

end_scenario
