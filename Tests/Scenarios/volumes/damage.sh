#!/bin/bash
# A target loses a file, damages another, and then loses all. Each is reported, and the backups after it can be restored.
# state: volumes
# deadline: 15

largest_pack() { find "$TARGET" -path '*/data/*' -type f -printf '%s %p\n' | sort -n | tail -n 1 | cut -d' ' -f2-; }
is_restorable() {
  inside files 'rm /data/link' && easel restore volume "$CLUSTER/shop/files" --yes --wait && files_are_as_before lab2 &&
    eventually 60 "the pod" inside files true
}

kubectl -n shop annotate pvc ledger dump --overwrite easel.dev/backup=skip
easel backup cluster "$CLUSTER" --wait
rm "$(largest_pack)"
easel backup cluster "$CLUSTER" --wait
diagnosed VolumeNotSaved "a target has lost data"
is_restorable

dd if=/dev/urandom of="$(largest_pack)" bs=1k seek=100 count=1 conv=notrunc status=none
backup_fails 'it had damaged data'
easel backup cluster "$CLUSTER" --wait
is_restorable

rm -r "$TARGET"/easel-*-volumes
easel backup cluster "$CLUSTER" --wait
diagnosed VolumeNotSaved "a target has lost data"
diagnosis_has "of the backups that were copied there"
easel get volumebackups | contains "(missing)"
is_restorable
easel backup cluster "$CLUSTER" --wait
diagnosed ""
