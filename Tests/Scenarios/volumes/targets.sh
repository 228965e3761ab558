#!/bin/bash
# Each kind of target takes the volumes and gives them back. A full stick and a pulled one fail the backup and harm no older one.
# Outdated backups are deleted with their data.
# state: volumes
# deadline: 20
# real: Debian's rclone; a loop device with ext4 as the stick

build_part monitoring 1 build-monitoring.sh
export PATH=$PATH:$LAB_CACHE/monitoring/1 RCLONE_CONFIG=$WORK/rclone.conf
printf '[far]\ntype = alias\nremote = %s\n' "$WORK/remote" >"$RCLONE_CONFIG"
without_engine
label=V${LAB_NETNS: -8}
truncate -s 420M "$WORK/stick.img"
mkfs.ext4 -q -m 0 -L "$label" "$WORK/stick.img"
stick=$(losetup --find --show "$WORK/stick.img")
trap 'losetup --detach "$stick" || true' EXIT
on lab4 'useradd -m keeper && usermod -p "*" keeper && install -d -o keeper /home/keeper/.ssh "/home/keeper/my copies"'
easel host key install lab4 --yes
easel host key show | grep -oE 'ssh-ed25519 [^ ]+' | on lab4 'install -o keeper /dev/stdin /home/keeper/.ssh/authorized_keys'
kubectl -n shop annotate pvc ledger dump --overwrite easel.dev/backup=skip

for place in "ssh://keeper@$(lab_address lab4)/~/my copies" control-planes rclone:far:easel "stick:$label"; do
  copies_go_to "$place"
  easel backup cluster "$CLUSTER" --wait
  equal "the target" "$(volume_backup files '.status.targets[]')" "$place"
  inside files 'rm /data/link'
  easel restore volume "$CLUSTER/shop/files" --yes --wait
  files_are_as_before lab2
  eventually 60 "the pod" inside files true
done
restic_alone "$WORK/remote/easel" check --read-data
restic_alone "$(host_root lab1)/var/lib/easel-copies" check --read-data

on lab2 "head -c 400M /dev/urandom >$VOLUMES/files/large"
backup_fails "stick:$label: it is full"
diagnosed VolumeNotSaved
on lab2 "rm $VOLUMES/files/large"
easel backup cluster "$CLUSTER" --wait

# A device without size fails each read and write, like a stick that was pulled.
on lab2 "head -c 100M /dev/urandom >$VOLUMES/files/large"
start_operation backup cluster "$CLUSTER"
on lab2 'timeout 120 sh -c "until pkill -STOP -f \"^restic.* backup \"; do sleep 0.02; done"'
cp --sparse=always "$WORK/stick.img" "$WORK/pulled.img"
truncate -s 0 "$WORK/stick.img"
losetup --set-capacity "$stick"
restic_continues lab2
backup_ends_as Failed
losetup --detach "$stick"
stick=$(losetup --find --show "$WORK/pulled.img")
easel restore volume "$CLUSTER/shop/files" --yes --wait
files_are_as_before lab2

# Ten backups of etcd are kept, and with them those of the volumes.
copies_go_to "$TARGET"
for _ in {1..12}; do easel backup cluster "$CLUSTER" --wait >/dev/null; done
without_engine
easel backup cluster "$CLUSTER" --wait
count=$(easel get volumebackups -o name | wc -l)
((count <= 12))
equal "the number of snapshots" "$(restic_alone "$TARGET" snapshots --json | jq length)" "$count"
restic_alone "$TARGET" check --read-data
