#!/bin/bash
# A box joins a fleet by stick and is accepted. The stick brings it a setting and the order for a backup, and takes its report back.
# state: box-cluster
# deadline: 45

stick=$WORK/stick.img

in_office() { env HOME="$WORK" "$@"; }
# fleet WORD...: the words follow `easel fleet`.
fleet() { in_office "$EASEL" --fleet "$WORK/shops" fleet "$@"; }
box_reports() { fleet status -o json | jq -e ".sites[] | select(.name == \"box1\") | $1"; }
ordered_backup() {
  easel get operations -o json | jq -er '.items[] | select(.spec.verb == "backup-cluster" and .spec.actor == "alice (fleet)").status.phase'
}
backup_has_ended() { ordered_backup | grep -E 'Succeeded|Stopped|Failed'; }

stick_taken_to_box() {
  fleet sync --stick "$WORK/stick" && stick_of "$stick" "$WORK"/stick/* && insert_stick box1 "$stick" writable && menu_of box1
}
# stick_brought_back PATTERN: of the page that ends the sync.
stick_brought_back() {
  see box1 'You can pull the stick now' "$BOOT_LIMIT" && see box1 "$1" 1 && screen_of box1 >"$WORK/page" && answer box1 "" &&
    pull_stick box1 && read_stick "$stick" "$WORK/stick" && fleet sync --stick "$WORK/stick" | has '(new reports: 1)'
}

in_office "$EASEL" fleet init "$WORK/shops" --signer alice
id=$(fleet status -o json | jq -er .id)
mkdir "$WORK/stick"
stick_taken_to_box
press box1 F
see box1 "Fleet's id"
answer box1 "" "" "$id"
stick_brought_back "$id.*Order +(Not accepted)"
box_reports '.order == "NotAccepted" and .byStick'
fleet accept box1 --fingerprint "$(grep -oE 'SHA256:\S+' "$WORK/page")"

equal "the hours between backups" "$(easel site show -o json | jq .spec.backupHours)" 24
install -D -m 644 /dev/stdin "$WORK/shops/groups/all/site.yaml" <<END
apiVersion: easel.internal/v1
kind: Site
metadata: {name: site}
spec: {backupHours: 6}
END
in_office git -C "$WORK/shops" add groups
in_office git -C "$WORK/shops" commit -qm 'Back up every six hours'
fleet sync --stick "$WORK/stick"
fleet backup box1 --yes
stick_taken_to_box
press box1 F
stick_brought_back 'Order +(Applying|Applied).*signed by (alice)'
equal "the hours between backups" "$(easel site show -o json | jq .spec.backupHours)" 6
eventually "$STEP_LIMIT" "the end of the backup" backup_has_ended

stick_taken_to_box
press box1 F
stick_brought_back 'Order +Applied'
equal "the ordered backups" "$(ordered_backup)" Succeeded
easel audit list | has '(alice \(fleet\)) +(site set)'
box_reports '.order == "Applied"'
fleet status box1 | has "(backup $CLUSTER: accepted).*succeeded"
