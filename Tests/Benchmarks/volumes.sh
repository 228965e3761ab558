#!/bin/bash
# How long a backup and a restore of a volume of 2 GiB take, beside restic alone on the same node with the same target over ssh, and how
# much is sent after 1 % has changed. LAB_RUNS=3.
# state: volumes
# deadline: 60
# load: all
# shellcheck disable=SC2153 # the state sets CLUSTER
. "$STEPS/timing.sh"
FILES=$VOLUMES/files/data
PEER=$(lab_host_dir lab4)/root/srv/peer

# 64 files of 32 MiB, which do not compress.
fill() { on lab2 "rm -rf $FILES && mkdir $FILES && cd $FILES && openssl enc -aes-128-ctr -pass pass:$RANDOM -pbkdf2 </dev/zero 2>/dev/null |
  head -c 2G | split -b 32M && sync"; }
# Ten places of 2 MiB.
change_a_hundredth() {
  on lab2 "cd $FILES && for file in \$(ls | head -n 10); do dd if=/dev/urandom of=\$file bs=1M seek=9 count=2 conv=notrunc status=none; done"
}
peer() {
  on lab2 "RESTIC_PASSWORD=peer /root/restic --no-cache -r sftp:lab4:/srv/peer \
    -o sftp.args='-i /root/peer -o StrictHostKeyChecking=no -o HostName=$(lab_address lab4)' $*"
}
sent_bytes() { on lab2 'cat /sys/class/net/eth0/statistics/tx_bytes'; }

kubectl -n shop annotate pvc ledger dump --overwrite easel.dev/backup=skip
easel backup cluster "$CLUSTER" --wait
restic_alone "$TARGET" version
on lab2 'cat >/root/restic && chmod +x /root/restic' <"$RESTIC"
on lab2 'ssh-keygen -q -t ed25519 -N "" -f /root/peer && cat /root/peer.pub' | on lab4 'cat >>/root/.ssh/authorized_keys'

for ((run = 1; run <= ${LAB_RUNS:-3}; run++)); do
  fill
  rm -rf "$PEER"
  peer init >/dev/null
  timed backup easel backup cluster "$CLUSTER" --wait
  cat "$WORK/output"
  timed restic-backup peer backup "$VOLUMES/files"
  timed restore easel restore volume "$CLUSTER/shop/files" --yes --wait
  cat "$WORK/output"
  on lab2 "rm -rf $VOLUMES/files.easel /srv/restored && sync"
  # Easel also flushes the data before it replaces the volume.
  timed restic-restore peer restore latest --sparse --target /srv/restored '&& sync -f /srv'
  on lab2 'rm -rf /srv/restored'

  change_a_hundredth
  before=$(sent_bytes)
  easel backup cluster "$CLUSTER" --wait >/dev/null
  awk -v bytes=$(($(sent_bytes) - before)) 'BEGIN { printf "%.1f\n", 100 * bytes / 2 ^ 31 }' >>"$WORK/sent.seconds"
done
echo
echo "Lab: a volume of 2 GiB (median of ${LAB_RUNS:-3} runs)"
compare "easel backup cluster" backup "restic backup" restic-backup 1.2
compare "easel restore volume" restore "restic restore" restic-restore 1.2
echo "  sent after 1 % has changed: $(median_of sent) %, goal 3"
