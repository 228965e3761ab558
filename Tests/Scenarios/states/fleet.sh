#!/bin/bash
# A fleet of three sites with a cluster each: one connected, one behind NAT, and one without a network.
# state: hosts
# deadline: 20
# real: git over ssh
# stand-ins: a host with the menu of a box, and a folder as its stick
. "$STEPS/fleet.sh"

build() {
  install_missing nft:nftables
  installed
  creations=()
  for host in "${SITES[@]}"; do
    site_created "$host" &
    creations+=($!)
  done
  for pid in "${creations[@]}"; do wait "$pid"; done
  networks_cut

  use_ssh -F "$LAB_SSH_CONFIG"
  at lab4 sh -c 'useradd -m -p "*" -s /usr/bin/git-shell git && runuser -u git -- mkdir /home/git/.ssh /home/git/shops'
  authorize <"$LAB_KEY.pub"
  at_host init -q --bare -b main
  in_office "$EASEL" fleet init "$WORK/shops" --signer alice --remote "$URL"
  sed -i 's/^syncSeconds.*/syncSeconds: 10/' "$WORK/shops/fleet.yaml"
  in_office git -C "$WORK/shops" commit -qam 'Sync often'
  mkdir "$WORK/stick"
  fleet sync --stick "$WORK/stick"

  # The first attempt fails, and prints the key for the git host. The engine tries again.
  for host in lab1 lab2; do says ssh-ed25519 at $host easel fleet join "$URL" | grep -o 'ssh-ed25519 .*' | authorize; done
  at lab3 sh -c 'mkdir -p /usr/lib/easel /var/lib/easel-box /run/easel-box /run/media/stick && touch /usr/lib/easel/update /var/lib/easel-box/site &&
    echo none >/var/lib/easel-box/password && cat >/usr/lib/easel/sticks && chmod +x /usr/lib/easel/sticks' <<'END'
#!/bin/sh
case $1 in list) printf '/run/media/stick\t0\tSTICK\n' ;; open) mount --bind /srv/stick "$2" ;; close) umount "$2" ;; esac
END
  stick_carried F Enter Enter Enter
  for host in "${SITES[@]}"; do
    eventually 120 "the report of $host" reports "$host" true
    fleet accept "$host" --label region=south --fingerprint "$(at "$host" easel fleet status | has ^Fingerprint | awk '{print $2}')"
  done
  fleet set lab1 --ssh ssh://root@lab1
  fleet sync
}
resume() {
  networks_cut
  at lab3 mkdir -p /run/easel-box /run/media/stick
  for host in "${SITES[@]}"; do eventually 300 "the cluster on $host" at "$host" easel check cluster "$CLUSTER"; done
}
