# edge-box.sh: the shop on box1; sourced.
# shellcheck shell=bash disable=SC2034 # the scenarios use the variables
# shellcheck source=edge.sh
. "$STEPS/edge.sh"
STICK=$WORK/stick.img

# The shop's commands have blanks and quotes.
kubectl() { on box1 kubectl --kubeconfig /etc/kubernetes/admin.conf "${@@Q}"; }

# A copy of the disk image, which has only its password, name and address from a seed.
new_box() {
  mkdir -p "$WORK/seed" && touch "$WORK/seed/meta-data" &&
    printf '%s\n' "password: $PASSWORD" "hostname: box1" "address: $(vm_address box1)/24" >"$WORK/seed/user-data" &&
    xorriso -report_about WARNING -as mkisofs -volid cidata -joliet -rational-rock -o "$WORK/seed.iso" "$WORK/seed" &&
    vm_create box1 && cp --sparse=always "$WORK/out-1/shop-os-1.disk.raw" "$WORK/box1/disk.raw" && truncate -s 30G "$WORK/box1/disk.raw" &&
    vm_attach box1 -drive "if=none,id=seed,format=raw,readonly=on,file=$WORK/seed.iso" -device ide-cd,drive=seed &&
    vm_start box1 && see box1 "$(vm_address box1).*Enter log in" $((2 * BOOT_LIMIT))
}
# succeeds TITLE: the operation on the screen.
succeeds() { see box1 "$1 (Succeeded|Stopped|Failed)" "$STEP_LIMIT" && see box1 "$1 Succeeded" 1; }
shop_is_open() {
  eventually $((2 * BOOT_LIMIT)) "new rows" sells_slowly && eventually "$BOOT_LIMIT" "the page" page_is_at "$(vm_address box1)"
}
sells_slowly() {
  local before
  before=$(sql 'select count(*) from sales') && sleep 10 && (($(sql 'select count(*) from sales') > before))
}
