# box-keys.sh: box1 runs the site, and is used by keys on its serial line, as the README says; sourced.
# shellcheck shell=bash

# easel WORD...
easel() { on box1 easel --state /var/lib/easel "$@"; }
kubectl() { on box1 kubectl --kubeconfig /etc/kubernetes/admin.conf "$@"; }
last_operation() { easel get operations -o json | jq -r "[.items[] | select(.spec.target.name == \"$CLUSTER\")] | max_by(.metadata.createdAt) | $1"; }
operation_is() { [[ $(last_operation .status.phase) =~ ^($1)$ ]]; }
has_ended() { operation_is 'Succeeded|Stopped|Failed|Aborted' && last_operation .status.message | lacks 'has not come back'; }
# The site reboots with box1, so no command can wait for an operation.
ends_as() {
  until has_ended >/dev/null 2>&1; do sleep 20; done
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

# choose BOX PATTERN: moves down to the row, and presses Enter.
choose() {
  local row
  see "$1" "$2" || return 1
  until row=$(selected_row "$1") && grep -qE -- "> +.? *$2" <<<"$row"; do
    press "$1" Down && eventually 60 "a move to the row '$2'" has_left_row "$1" "$row" || return 1
  done
  press "$1" Enter
}
selected_row() { screen_of "$1" | grep -F '> '; }
has_left_row() {
  local row
  row=$(selected_row "$1") && [[ $row != "$2" ]]
}

# run_action BOX LABEL: finds an action in the palette, and runs it.
run_action() { press "$1" a && see "$1" 'type to filter' && answer "$1" "$2"; }

log_out() { press "$1" Q && see "$1" 'Enter menu' && answer "$1" "" && see "$1" 'Log out' && press "$1" l; }
open_site() { log_in box1 && press box1 s && see box1 '2 ?Clusters' 120; }
open_clusters() { open_site && press box1 2 && see box1 "> $CLUSTER " 120; }
# confirm_plan PATTERN [BOX]: with the label of its button.
confirm_plan() {
  local box=${2:-box1}
  see "$box" "\(operation .*> Cancel < \[ $1 \]" 180 && press "$box" Tab && see "$box" "> $1 <" && press "$box" Enter
}
# plan_says PATTERN: scrolls down to it, and back.
plan_says() { see box1 '> Cancel <' 180 && eventually 180 "'$1' in the plan" scrolls_to "$1" && press box1 Home; }
scrolls_to() { screen_has box1 "$1" || { press box1 Down && false; }; }

# In the wizard's second step. Its default is the profile edge if the forge's cache had its files.
choose_kubeadm() { press box1 Tab End Space && see box1 '> \(\*\) kubeadm'; }

# --- sticks --------------------------------------------------------------------------------------------------------------

# insert_stick BOX FILE [writable]: one with the label EASEL.
insert_stick() { vm_plug "$@" && eventually 120 "the stick appearing" on "$1" test -e /dev/disk/by-label/EASEL; }
pull_stick() { vm_unplug "$1" && eventually 120 "the stick disappearing" on "$1" test ! -e /dev/disk/by-label/EASEL; }
# read_stick FILE FOLDER: into a new folder.
read_stick() { rm -rf "$2" && mkdir "$2" && mcopy -s -i "$1" '::*' "$2"; }

# --- data ----------------------------------------------------------------------------------------------------------------

data_written() {
  echo "$RANDOM$RANDOM" | tee "$WORK/proof" | on box1 'cat >/var/lib/proof && sync' && kubectl create configmap proof &&
    kubectl create deployment probe --image "$(on box1 "ctr -n k8s.io images ls -q | grep -m 1 /pause:")" && data_survived
}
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

# --- other boxes ---------------------------------------------------------------------------------------------------------

# From the ISO, with the answers on a stick, as Windows saves them. It has neither a TPM nor Secure Boot.
box_installed() {
  local box=$1
  mkdir -p "$WORK/answers-$box"
  printf '%s\r\n' "disk: auto" "password: $PASSWORD" "hostname: $box" "address: $(vm_address "$box")/24" >"$WORK/answers-$box/box.yaml"
  stick_of "$WORK/answers-$box.img" "$WORK/answers-$box/box.yaml" && vm_create "$box" && rm -r "$WORK/$box/tpm" && touch "$WORK/$box/plain" &&
    vm_start "$box" "$WORK/out-1/shop-os-1.iso" "$WORK/answers-$box.img" && see "$box" "Address $(vm_address "$box").*Enter log in" $((2 * BOOT_LIMIT)) &&
    see "$box" 'off: the firmware does not verify.*no TPM' && not grep -a 'Error opening boot entry' "$WORK/$box/serial.log" &&
    vm_remove_media "$box"
}
box_joined() {
  local box=$1 code fingerprint
  open_site && press box1 3 J && see box1 'for a code' && press box1 c && see box1 'type this code' 120 &&
    code=$(screen_of box1 | grep -oE '[0-9.]+/[0-9A-Z-]{34}') &&
    log_in "$box" && press "$box" j && see "$box" Code && answer "$box" "${code,,}" && see "$box" "waiting to be accepted as $box" 300 &&
    fingerprint=$(screen_of "$box" | grep -oE 'SHA256:\S+') &&
    see box1 "$box .*SHA256" 120 && screen_of box1 | contains "$fingerprint" && answer box1 "" && confirm_plan Accept &&
    see box1 "add host $box Succeeded" "$BOOT_LIMIT" && see "$box" 'connected to the site' && log_out box1
}

voters() {
  on box1 'cd /etc/kubernetes/pki/etcd && etcdctl --cacert=ca.crt --cert=healthcheck-client.crt --key=healthcheck-client.key \
    --endpoints=https://127.0.0.1:2379 --command-timeout=60s member list' | grep -c ', started, .*, false$'
}
has_three_control_planes() {
  [[ $(voters) == 3 && $(kubectl get nodes --no-headers -l node-role.kubernetes.io/control-plane | grep -c ' Ready') == 3 ]]
}

# --- updates -------------------------------------------------------------------------------------------------------------

# add_update VERSION: from a stick, by keys.
add_update() {
  stick_of "$WORK/update.img" "$WORK/out-$1" && vm_plug box1 "$WORK/update.img" && log_in box1 &&
    eventually 60 "the stick appearing" on box1 test -e /dev/disk/by-label/EASEL && press box1 u &&
    see box1 "Added shop-os@$1" "$BOOT_LIMIT" && vm_unplug box1 && rm "$WORK/update.img" && answer box1 "" && see box1 'Log out' && press box1 l
}
# forge_update VERSION [LINE...]: with the Kubernetes that box1 runs.
forge_update() { define "$1" "$(status_of box1 kubernetes)" "${@:2}" && forge "$1" --no-installer; }
# rolled_out VERSION: by the command.
rolled_out() { image_of box1 >"$WORK/before" && add_update "$1" && easel upgrade cluster "$CLUSTER" --image "shop-os@$1" --yes; }
# stops_with PATTERN: the rollout has stopped, box1 runs the image before, and an abort leaves the cluster as it was.
stops_with() {
  ends_as Stopped && last_operation .status.message | has "$1" && is_blessed box1 "$(<"$WORK/before")" && data_survived &&
    easel abort "$(last_operation .metadata.name)" --yes && ends_as Aborted &&
    equal "the cluster's image" "$(easel get cluster "$CLUSTER" -o json | jq -r .spec.image)" "$(<"$WORK/before")"
}
# has_booted_since BOOTS [BOX]
has_booted_since() { (($(boots_of "${2:-box1}") > $1)); }
restart() { on "$1" sync && vm_power_cut "$1" && vm_start "$1"; }
