#!/bin/bash
# 3 + 1 with an unattended site on lab1, on hosts that lease their addresses. It repairs, sends alerts, and copies its backups to
# four kinds of targets.
# state: hosts
# deadline: 20
# real: dnsmasq, Alertmanager, promtool and rclone
. "$STEPS/unattended.sh"

build() {
  install_missing dnsmasq:dnsmasq-base
  refresh_package_lists
  build_part monitoring 1 build-monitoring.sh
  for host in "${LAB_HOSTS[@]}"; do
    printf '[Match]\nName=eth0\n[Network]\nDHCP=ipv4\n[DHCPv4]\nClientIdentifier=mac\nUseHostname=no\n' |
      on "$host" 'cat >/etc/systemd/network/10-lab.network'
  done
  hosts_leased

  installed
  on lab1 'cat >/etc/systemd/system/easel-engine.service' <"$LAB_CHECKOUT/assets/easel-engine.service"
  on lab1 'umask 077; cat >/root/.ssh/id_ed25519' <"$LAB_KEY"
  grep ^lab3 "$LAB_KNOWN_HOSTS" | on lab1 'cat >/root/.ssh/known_hosts'
  in_lab "$EASEL" content pull "$FIRST" --to "$WORK/content"
  tar -C "$WORK" -c content | on lab1 tar -C /srv -x
  easel site init --name lab --content /srv/content
  on lab1 systemctl -q enable --now easel-engine
  easel host add lab1 --local --yes --wait
  # shellcheck disable=SC2154 # of the lab
  easel host add lab2 --address "$(lab_address lab2)" --user admin --host-key "$LAB_HOST_KEY_lab2" --site-key --yes --wait
  easel host add lab3 --address "$(lab_address lab3)" --yes --wait
  on lab4 "$(easel host invite -o json | jq -r .command)"
  easel host accept lab4 --fingerprint "$(on lab4 cat /run/easel-join/fingerprint)" --wait

  equal "the number of warnings about leases" \
    "$(easel create cluster "$CLUSTER" --control-plane 3 --workers 1 --version "$FIRST" --dry-run | has 'is leased by DHCP' | wc -l)" 4
  easel create cluster "$CLUSTER" --control-plane 3 --workers 1 --version "$FIRST" --yes --wait
  save_kubeconfig
  write_data before

  serve_alertmanager
  # This folder has a name that sftp must quote.
  on lab4 "mkdir -p \"/srv/it's [a] copy\""
  on lab1 'mkdir -p /srv/{folder,remote,metrics} && rclone -q config create store alias remote /srv/remote >/dev/null'
  # shellcheck disable=SC2154 # of the lab
  easel site set --repair all --repair-after 2 --follow-addresses on --notify "alertmanager+$ALERTMANAGER" --heartbeat "alertmanager+$ALERTMANAGER" \
    --metrics-file /srv/metrics/easel.prom --backup-key new --backup-to /srv/folder --backup-to control-planes --backup-to rclone:store: \
    --backup-to "ssh://root@$(lab_address lab4)/srv/it's [a] copy#$LAB_HOST_KEY_lab4" | has '^The recovery key is: ' | sed 's/.*: //' >"$WORK/recovery-key"
  easel site test-notify
  copied 4
  eventually 30 "the heartbeat" is_firing Heartbeat
  # A restored host boots before dnsmasq runs.
  for host in "${LAB_HOSTS[@]}"; do on "$host" systemctl -q disable systemd-networkd; done
}
resume() {
  serve_alertmanager
  hosts_leased
  cluster_resumed
}
