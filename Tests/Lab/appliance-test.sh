#!/bin/bash
# appliance-test.sh [PHASE...]: the life of boxes in virtual machines, without a network beyond their bridge. box1 runs the site, and
# is used by keys on its serial line, as the README says. box2 has neither a TPM nor Secure Boot.
# A run that fails or is interrupted switches its boxes off and keeps their disks. LAB_CONTINUE=1 starts them again, and runs the named
# phases, or else all that have not passed. LAB_KEEP=1 leaves the boxes running.
set -uo pipefail
# shellcheck source=boxes.sh
. "$(dirname "${BASH_SOURCE[0]}")/boxes.sh"
# shellcheck source=shipped-box.sh
. "$here/shipped-box.sh"
# shellcheck source=box-hardware.sh
. "$here/box-hardware.sh"

easel() { on box1 easel --state /var/lib/easel "$@"; }
kubectl() { on box1 kubectl --kubeconfig /etc/kubernetes/admin.conf "$@"; }
last_operation() { easel get operations -o json | jq -r "[.items[] | select(.spec.target.name == \"$CLUSTER\")] | max_by(.metadata.createdAt) | $1"; }
operation_is() { [[ $(last_operation .status.phase) =~ ^($1)$ ]]; }
# The site reboots with box1, so no command can wait for an operation.
ends_as() {
  until operation_is 'Succeeded|Stopped|Failed|Aborted' 2>/dev/null && ! last_operation .status.message | grep -q 'has not come back'; do
    ((SECONDS < phase_start + 2 * STEP_LIMIT)) || break
    sleep 20
  done
  operation_is "$1" || fail "the operation is not $1: $(last_operation '.status.phase + " " + .status.message')"
}

# --- keys ----------------------------------------------------------------------------------------------------------------

log_in() {
  see "$1" 'Enter log in' "$BOOT_LIMIT" && answer "$1" "" && see "$1" Password && answer "$1" "$PASSWORD" && see "$1" 'Log out'
}
menu_of() {
  see "$1" 'Enter (log in|menu)' "$BOOT_LIMIT" || return 1
  if screen_has "$1" 'Enter log in'; then log_in "$1"; else answer "$1" "" && see "$1" 'Log out'; fi
}

# choose BOX REGEX: moves down to the row, and presses Enter.
choose() {
  local count
  for ((count = 0; count < 40; count++)); do
    if screen_of "$1" | grep -qE -- "> +.? *$2"; then press "$1" Enter; return; fi
    press "$1" Down && sleep 1.5
  done
  screen_of "$1" >&2
  fail "$1 has no row '$2'"
}

log_out() { press "$1" Q && see "$1" 'Enter menu' && answer "$1" "" && see "$1" 'Log out' && press "$1" l; }
open_site() { log_in box1 && press box1 s && see box1 '2 ?Clusters' 120; }
open_clusters() { open_site && press box1 2 && see box1 "> $CLUSTER " 120; }
# confirm_plan BUTTON [BOX]
confirm_plan() {
  local box=${2:-box1}
  see "$box" "\(operation .*> Cancel < \[ $1 \]" 180 && press "$box" Tab && see "$box" "> $1 <" && press "$box" Enter
}

# --- data ----------------------------------------------------------------------------------------------------------------

data_survived() {
  eventually "$BOOT_LIMIT" "the API responding" kubectl get configmap proof &&
    equal "the file on the data partition" "$(on box1 cat /var/lib/proof)" "$(<"$WORK/proof")" &&
    eventually "$BOOT_LIMIT" "the deployment running" kubectl wait --for=condition=Available deployment/probe --timeout=30s &&
    eventually "$BOOT_LIMIT" "the pod running" probe_runs
}
# The API may still have the status from before a reboot, so the runtime is asked too.
probe_runs() {
  local box running='ctr -n k8s.io tasks ls | grep RUNNING | grep -Ff <(ctr -n k8s.io containers ls -q labels.\"io.kubernetes.container.name\"==pause)'
  for box in box1 box2 box6; do [[ ! -e $WORK/$box/qemu.pid ]] || ! on $box "$running" || return 0; done
  return 1
}

# --- phases --------------------------------------------------------------------------------------------------------------

built() {
  define 1 "$FIRST" && install -D -m 644 /dev/stdin "$WORK/shop-os/files/etc/shop.conf" <<<first && forge 1 --disk &&
    grep -q '^linux-image-amd64 ' "$WORK/out-1/shop-os-1.packages.txt" &&
    "$EASEL" content verify "$WORK/out-1" --key "$XDG_CONFIG_HOME/easel/appliance/shop-os/content.key.pub" &&
    (cd "$WORK/out-1" && sha256sum --check shop-os-1.sha256) && "$EASEL" appliance check "$WORK/out-1" --cache "$FORGE_CACHE" | tail -n 1
}

install_by_keys() {
  see box1 'Enter choose a disk' "$BOOT_LIMIT" && answer box1 "" && see box1 'Install on /dev/vda' && answer box1 "" &&
    see box1 'Erase /dev/vda' && answer box1 erase ""
}

installed() {
  vm_create box1 && vm_start box1 "$WORK/out-1/shop-os-1.raw" && install_by_keys && see box1 'Enter set up this box' $((2 * BOOT_LIMIT)) &&
    see box1 'Secure Boot on Data encrypted to the TPM' && vm_remove_media box1
}

set_up() {
  answer box1 "" && see box1 'Choose a password' && answer box1 "$PASSWORD" "$PASSWORD" && see box1 'Recovery key' || return 1
  screen_of box1 | grep -oE '([a-z]{8}-){7}[a-z]{8}' >"$WORK/recovery-key" && answer box1 "" && see box1 Interface &&
    answer box1 box1 "" "$(vm_address box1)/24" "" "" "" "" "" "" && see box1 'Start a site here' && press box1 s &&
    see box1 'Hosts 1, 1 ready' "$BOOT_LIMIT"
}

created() {
  local step
  screen_has box1 'Hosts 1, 1 ready' || { open_site && see box1 'Hosts 1, 1 ready' "$BOOT_LIMIT"; } || return 1
  press box1 c && see box1 'Step 1 of 5' && press box1 C-n && see box1 'Step 2 of 5' && type_in box1 "$CLUSTER" || return 1
  for step in 3 4 5; do press box1 C-n && see box1 "Step $step of 5" || return 1; done
  press box1 C-n && confirm_plan Create &&
    see box1 "create cluster $CLUSTER (Succeeded|Stopped)" "$STEP_LIMIT" && see box1 Succeeded 1 && log_out box1
}

# The agent's store has none of the files that the image has, although the node uses them.
nothing_preloaded_was_sent() {
  on box1 'ls /usr/share/easel/sha256 | grep -q . && test -x /opt/cni/bin/bridge' &&
    equal "the files that were sent" "$(on box1 'ls /var/lib/easel-agent/content | grep -xFf <(ls /usr/share/easel/sha256)')" "" &&
    equal "the files that hide the image's" "$(on box1 '/usr/lib/easel/etc-changes check && cat /run/easel-box/hidden-files')" ""
}

pod_runs() {
  echo "$RANDOM$RANDOM" | tee "$WORK/proof" | on box1 'cat >/var/lib/proof && sync' && kubectl create configmap proof &&
    kubectl create deployment probe --image "$(on box1 "ctr -n k8s.io images ls -q | grep -m 1 /pause:")" && data_survived
}

# From the ISO, with the answers on a stick, as Windows saves them.
box_installed() {
  local box=$1
  mkdir -p "$WORK/answers-$box"
  printf '%s\r\n' "disk: auto" "password: $PASSWORD" "hostname: $box" "address: $(vm_address "$box")/24" >"$WORK/answers-$box/box.yaml"
  stick_of "$WORK/answers-$box.img" "$WORK/answers-$box/box.yaml" && vm_create "$box" && rm -r "$WORK/$box/tpm" && touch "$WORK/$box/plain" &&
    vm_start "$box" "$WORK/out-1/shop-os-1.iso" "$WORK/answers-$box.img" && see "$box" "Address $(vm_address "$box").*Enter log in" $((2 * BOOT_LIMIT)) &&
    see "$box" 'off: the firmware does not verify.*no TPM' && ! grep -a 'Error opening boot entry' "$WORK/$box/serial.log" &&
    vm_remove_media "$box"
}

second_box_installed() { box_installed box2; }

joined() { box_joined box2; }
box_joined() {
  local box=$1 code fingerprint
  open_site && press box1 3 J && see box1 'for a code' && press box1 c && see box1 'type this code' 120 || return 1
  code=$(screen_of box1 | grep -oE '[0-9.]+/[0-9A-Z-]{34}')
  log_in "$box" && press "$box" j && see "$box" Code && answer "$box" "${code,,}" && see "$box" "waiting to be accepted as $box" 300 || return 1
  fingerprint=$(screen_of "$box" | grep -oE 'SHA256:\S+')
  see box1 "$box .*SHA256" 120 && screen_of box1 | grep -qF "$fingerprint" && answer box1 "" && confirm_plan Accept &&
    see box1 "add host $box Succeeded" "$BOOT_LIMIT" && see "$box" 'connected to the site' && log_out box1
}

scaled() {
  open_clusters && press box1 + && see box1 'How many machines' && press box1 Tab && type_in box1 1 && press box1 C-n && confirm_plan Scale &&
    see box1 "scale pool of $CLUSTER Running" 120 && log_out box1 && ends_as Succeeded &&
    equal "the Ready nodes" "$(kubectl get nodes --no-headers | grep -c ' Ready')" 2 && equal "box2's image" "$(image_of box2)" "$(image_of box1)"
}

# add_update VERSION: from a stick, by keys.
add_update() {
  stick_of "$WORK/update.img" "$WORK/out-$1" && vm_plug box1 "$WORK/update.img" && log_in box1 &&
    eventually 60 "the stick appearing" on box1 test -e /dev/disk/by-label/EASEL && press box1 u &&
    see box1 "Added shop-os@$1" "$BOOT_LIMIT" && vm_unplug box1 && answer box1 "" && see box1 'Log out' && press box1 l
}

updated() {
  local boots
  boots=$(boots_of box1)
  { [[ -d $WORK/out-2 ]] || { define 2 "$SECOND" && forge 2 --no-installer; }; } && add_update 2 && open_clusters && press box1 u &&
    see box1 'shop-os@2 Kubernetes' && answer box1 "" && see box1 'cannot go back' 180 && confirm_plan Upgrade &&
    see box1 'upgrade cluster shop Running' 120 && ends_as Succeeded && is_blessed box1 shop-os@2 &&
    equal "the reboots of box1" $(($(boots_of box1) - boots)) 1 &&
    equal "the kubelets" "$(kubectl get nodes --no-headers | awk '{ print $5 }' | sort -u)" "$SECOND" && data_survived
}

# forge_update VERSION [LINE...]: with the Kubernetes that box1 runs, so that the phases below also work without `updated`.
forge_update() { [[ -d $WORK/out-$1 ]] || { define "$1" "$(status_of box1 kubernetes)" "${@:2}" && forge "$1" --no-installer; }; }

# rolled_out VERSION: by the command.
rolled_out() { image_of box1 >"$WORK/before" && add_update "$1" && easel upgrade cluster "$CLUSTER" --image "shop-os@$1" --yes; }

# stops_with REGEX: the rollout has stopped, box1 runs the image before, and an abort leaves the cluster as it was.
stops_with() {
  ends_as Stopped && last_operation .status.message | grep -E "$1" && is_blessed box1 "$(<"$WORK/before")" && data_survived &&
    easel abort "$(last_operation .metadata.name)" --yes && ends_as Aborted &&
    equal "the cluster's image" "$(easel get cluster "$CLUSTER" -o json | jq -r .spec.image)" "$(<"$WORK/before")"
}

image_does_not_boot() {
  forge_update 3 "kernelOptions: [rdinit=/missing]" && rolled_out 3 &&
    stops_with 'fell back from shop-os@3.*did not finish booting' && see box1 'fell back from version 3'
}

kubelet_fails() {
  install -D /dev/stdin "$WORK/shop-os/files/usr/bin/kubelet" <<<$'#!/bin/sh\necho "this kubelet is broken" >&2\nexit 1'
  forge_update 4 "healthTimeout: 30" && rm -r "$WORK/shop-os/files/usr" || return 1
  ! "$EASEL" appliance check "$WORK/out-4" --cache "$FORGE_CACHE" >/dev/null && rolled_out 4 && ends_as Stopped &&
    easel logs "$(last_operation .metadata.name)" | grep -m 1 'this kubelet is broken' && stops_with 'fell back from shop-os@4.*Ready'
}

# The site trusts the content, and only the box can notice.
wrong_key() {
  local keys=$WORK/other-keys
  if [[ ! -d $WORK/out-5 ]]; then
    "$EASEL" appliance init "$WORK/other-os" --keys "$keys" >/dev/null && cp "$XDG_CONFIG_HOME"/easel/appliance/shop-os/content.key "$keys/" &&
      forge_update 5 "keys: $keys" || return 1
  fi
  rolled_out 5 && stops_with "not signed with this box's key"
}

wrong_root() {
  forge_update 99 && copy_image_files box1 99 boot.efi verity.raw || return 1
  on box1 'head -c 1M /dev/urandom >/var/tmp/root.raw; ! /usr/lib/easel/update stage 99 /var/tmp/{boot.efi,root.raw,verity.raw} 2>&1' |
    grep 'does not match its signed hash' && ! on box1 test -e /var/lib/easel-box/staged &&
    eventually 60 "the slot closing" on box1 test ! -e /dev/mapper/easel-staged
}

cut_power_when() {
  eventually "$STEP_LIMIT" "$1" "${@:2}" && vm_power_cut box1 && vm_start box1 &&
    eventually "$BOOT_LIMIT" "box1 coming back" on box1 true
}
# has_booted_since BOOTS [BOX]
has_booted_since() { (($(boots_of "${2:-box1}") > $1)); }

power_cuts() {
  forge_update 6 && rolled_out 6 &&
    cut_power_when "the copy" on box1 'ls /var/lib/easel-agent/partial | grep -q .' &&
    cut_power_when "the writing of the slot" on box1 pgrep -f 'easel/[u]pdate.stage' &&
    cut_power_when "the first boot of the image" has_booted_since "$(boots_of box1)" &&
    cut_power_when "the trial" on box1 'grep -qx blessed=no /run/easel-box/status' &&
    ends_as Succeeded && is_blessed box1 shop-os@6 && data_survived
}

third_box_installed() { box_installed box6; }
third_box_joined() { box_joined box6; }

# box2 becomes a control plane next: two cores cannot emulate a fourth node.
worker_removed() {
  easel scale cluster "$CLUSTER" --workers 0 --yes && ends_as Succeeded && equal "the nodes" "$(kubectl get nodes -o name)" node/box1
}

voters() {
  on box1 'cd /etc/kubernetes/pki/etcd && etcdctl --cacert=ca.crt --cert=healthcheck-client.crt --key=healthcheck-client.key \
    --endpoints=https://127.0.0.1:2379 --command-timeout=60s member list' | grep -c ', started, .*, false$'
}
has_three_control_planes() {
  [[ $(voters) == 3 && $(kubectl get nodes --no-headers -l node-role.kubernetes.io/control-plane | grep -c ' Ready') == 3 ]]
}

three_control_planes() {
  easel scale cluster "$CLUSTER" --control-plane 3 --yes && ends_as Succeeded &&
    eventually "$BOOT_LIMIT" "three control planes being Ready" has_three_control_planes
}

three_control_planes_updated() {
  local box
  forge_update 7 && rolled_out 7 && STEP_LIMIT=$((3 * STEP_LIMIT)) ends_as Succeeded || return 1
  for box in box1 box2 box6; do is_blessed $box shop-os@7 || fail "$box has not blessed shop-os@7" || return 1; done
  eventually "$BOOT_LIMIT" "three control planes being Ready" has_three_control_planes && data_survived
}

# The API may still have a node's status from before the power cut, so the site is asked too.
site_has_three_control_planes() { [[ $(easel get cluster "$CLUSTER" -o json | jq .status.controlPlaneReady) == 3 ]]; }

control_plane_lost_power() {
  vm_power_cut box6 && eventually "$BOOT_LIMIT" "a write without box6" kubectl label --overwrite configmap proof written=yes && vm_start box6 &&
    eventually $((2 * BOOT_LIMIT)) "box6 coming back" on box6 true &&
    eventually $((2 * BOOT_LIMIT)) "three control planes being Ready" has_three_control_planes &&
    eventually $((2 * BOOT_LIMIT)) "the site seeing box6 again" site_has_three_control_planes
}

flipped_bit() {
  local disk=$WORK/box1/disk.raw running offset byte
  running=$(image_of box1) && on box1 sync && vm_power_cut box1 || return 1
  offset=$(sfdisk --json "$disk" | jq "[.partitiontable.partitions[] | select(.name == \"easel_${running#*@}\")][0].start * 512 + 1100")
  byte=$(od -An -tu1 -j "$offset" -N 1 "$disk")
  printf '%b' "\\$(printf %03o $((byte ^ 1)))" | dd of="$disk" bs=1 seek="$offset" conv=notrunc status=none
  vm_start box1 && see box1 "fell back from version ${running#*@}" $((3 * BOOT_LIMIT)) && data_survived
}

# Other firmware is another state, in which the TPM keeps the secret. The next boot, with the stick left in, needs nobody.
recovered_with_the_key() {
  on box1 sync && vm_power_cut box1 && touch "$WORK/box1/plain" && vm_start box1 && see box1 'Recovery key:' "$BOOT_LIMIT" &&
    answer box1 wrong && see box1 'not the key' && answer box1 "$(<"$WORK/recovery-key")" && see box1 'Enter log in' "$BOOT_LIMIT" &&
    vm_power_cut box1 && vm_start box1 "$WORK/out-1/shop-os-1.raw" && see box1 'already installed' "$BOOT_LIMIT" &&
    see box1 'Enter log in' "$BOOT_LIMIT" && data_survived
}

is_diagnosed() { [[ $(easel diagnose "$CLUSTER" -o json | jq -r '.findings[0].cause') == "$1" ]]; }

repaired() {
  on box1 systemctl stop kubelet && eventually "$BOOT_LIMIT" "the diagnosis" is_diagnosed KubeletStopped &&
    easel repair cluster "$CLUSTER" --yes --wait && data_survived
}

restored() {
  easel backup cluster "$CLUSTER" --wait && kubectl delete configmap proof && easel restore cluster "$CLUSTER" --yes --wait && data_survived
}

# A listener stands in for the proxy.
proxied() {
  in_lab timeout 300 socat -u "TCP-LISTEN:3128,bind=$LAB_GATEWAY,reuseaddr,readbytes=40" "CREATE:$WORK/proxy" 7>&- &
  log_in box1 && press box1 n && see box1 Interface && answer box1 "" "" "" "" "" "" "" "" "http://$LAB_GATEWAY:3128" &&
    see box1 'Enter menu' 180 && ! on box1 kubeadm config images pull --image-repository registry.example --kubernetes-version "$FIRST" \
    2>/dev/null && wait $! && grep -a 'CONNECT registry.example:443' "$WORK/proxy"
}

deleted() {
  easel delete cluster "$CLUSTER" --yes --wait && easel host reset box2 --factory --yes --wait &&
    see box2 'none yet.*Enter set up this box' "$BOOT_LIMIT"
}

run() { phase_start=$SECONDS && "$1" && echo "$1" >>"$WORK/passed"; }

boxes_restarted() {
  local mark box
  for mark in "$WORK"/box?/was-on; do
    [[ -e $mark ]] || continue
    box=$(basename "${mark%/*}")
    rm "$mark" && vm_start "$box" || return 1
    # A box whose installation was interrupted shows nothing, and its phase creates it again.
    see "$box" 'Enter (log in|set up)|Recovery key:' "$BOOT_LIMIT" || true
  done
}

[[ ${BASH_SOURCE[0]} == "$0" ]] || return 0
begin_boxes
touch "$WORK/passed"
# shellcheck disable=SC2046 # one word for each phase
(($# > 0)) || set -- $(printf '%s\n' built disk_image_seeded initrd_has_the_drivers image_has_what_a_node_needs iscsi_works bond_fails_over \
  keyboard_is_german data_disk_is_encrypted clock_unset disk_enlarged hidden_file_noticed recovery_prompt_uses_no_boot data_disk_reset \
  installer_refuses_and_erases installed_behind_sas installed set_up created nothing_preloaded_was_sent pod_runs repaired restored updated \
  image_does_not_boot kubelet_fails wrong_key wrong_root second_box_installed joined scaled power_cuts third_box_installed third_box_joined \
  worker_removed three_control_planes three_control_planes_updated control_plane_lost_power flipped_bit recovered_with_the_key deleted \
  proxied shipped_built shipped_installed shipped_over_ssh shipped_on_vlan shipped_reset | grep -vxFf "$WORK/passed")
resumes=yes
[[ -z ${LAB_CONTINUE:-} ]] || phase "boxes restarted" boxes_restarted
for name in "$@"; do phase "${name//_/ }" run "$name"; done
end_scenario && resumes=
