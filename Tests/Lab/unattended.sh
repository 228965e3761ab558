# unattended.sh: a site that runs by itself on lab1, as a unit, with hosts that lease their addresses from dnsmasq; sourced after disasters.sh.
# lab1 to lab3 are control planes. The site reaches lab2 and lab3 by ssh, and the worker lab4 dials it, as a box does.
# shellcheck shell=bash disable=SC2153,SC2154 # scenario.sh sets the variables
MONITORING=$LAB_CHECKOUT/.build/tools/monitoring
ALERTMANAGER=http://$LAB_GATEWAY:9093

easel() { on lab1 "timeout $STEP_LIMIT easel $(printf '%q ' "$@")"; }

# serve NAME COMMAND...: runs a server in the lab's namespace, in place of an earlier one of that name.
serve() {
  while end_recorded "$WORK/$1.pid" KILL; do sleep 0.1; done
  ip netns exec "$LAB_NETNS" "${@:2}" </dev/null >>"$WORK/$1.log" 2>&1 &
  record_process $! "$WORK/$1.pid"
  disown
}
serve_alertmanager() {
  echo '{route: {receiver: nobody}, receivers: [{name: nobody}]}' >"$WORK/alertmanager.yaml"
  # Debian's build reads its templates from /usr/share/prometheus.
  # shellcheck disable=SC2016 # expanded in its own mount namespace
  serve alertmanager unshare --mount sh -c 'mount --bind "$0" /usr/share && exec "$@"' "$MONITORING/usr/share" \
    "$MONITORING/prometheus-alertmanager" --config.file "$WORK/alertmanager.yaml" --storage.path "$WORK/alertmanager" \
    --web.listen-address "$LAB_GATEWAY:9093" --cluster.listen-address ''
  eventually 30 "Alertmanager listening" in_lab curl -sf "$ALERTMANAGER/-/ready"
}
# serve_leases NUMBER...: the last part of each host's address. Hosts renew every ten seconds, and are then told to take the new one.
serve_leases() {
  local host options=()
  for host in "${LAB_HOSTS[@]}"; do
    options+=("--dhcp-host=02:00:0a:4f:00:0${host#lab},10.79.0.$1")
    echo "10.79.0.$1" >"$WORK/address-$host"
    shift
  done
  serve dnsmasq dnsmasq --no-daemon --conf-file=/dev/null --port=0 --interface=br0 --leasefile-ro --dhcp-authoritative \
    --dhcp-range=10.79.0.0,static,2m --dhcp-option=option:T1,10 "${options[@]}"
}
end_servers() { [[ -n ${LAB_KEEP:-} ]] || { end_recorded "$WORK/dnsmasq.pid" TERM; end_recorded "$WORK/alertmanager.pid" TERM; }; }
has_lease() { on "$1" "ip -4 -o address show dynamic | grep -F 'inet $(lab_address "$1")/'"; }

alerts() { in_lab curl -sf "$ALERTMANAGER/api/v2/alerts"; }
is_firing() { alerts | jq -e --arg name "$1" 'any(.labels.alertname == $name)'; }
is_quiet() { alerts | jq -e '[.[].labels.alertname] - ["EaselTest"] == ["EaselHeartbeat"]'; }
site_has() { easel site show -o json | jq -e "$1"; }

# With this machine's libcurl, which the package recommends and the lab's hosts lack.
installed() {
  ldd "$(command -v curl)" | awk '$3 ~ /^\// {print substr($3, 2)}' | tar -C / -ch -T - | on lab1 tar -C / -x --skip-old-files || return 1
  tar -C "$(dirname "$EASEL")" -c easel easel-agent -C "$MONITORING" rclone | on lab1 'tar -C /usr/local/bin -x && systemctl try-restart easel-engine'
}
hosts_leased() {
  local host
  serve_leases 21 22 23 24
  for host in "${LAB_HOSTS[@]}"; do
    printf '[Match]\nName=eth0\n[Network]\nDHCP=ipv4\n[DHCPv4]\nClientIdentifier=mac\nUseHostname=no\n' |
      on "$host" 'cat >/etc/systemd/network/10-lab.network && systemctl -q enable --now --no-block systemd-networkd' || return 1
  done
  for host in "${LAB_HOSTS[@]}"; do eventually 60 "the lease of $host" has_lease "$host" || return 1; done
}
site_created() {
  hosts_leased && on lab1 'cat >/etc/systemd/system/easel-engine.service' <"$LAB_CHECKOUT/assets/easel-engine.service" && installed &&
    on lab1 'umask 077; cat >/root/.ssh/id_ed25519' <"$LAB_KEY" && grep ^lab3 "$LAB_KNOWN_HOSTS" | on lab1 'cat >/root/.ssh/known_hosts' &&
    in_lab "$EASEL" --state "$WORK/none" content pull "$FIRST" --to "$WORK/content" >/dev/null 2>&1 &&
    tar -C "$WORK" -c content | on lab1 tar -C /srv -x && easel site init --name lab --content /srv/content &&
    on lab1 systemctl -q enable --now easel-engine && easel host add lab1 --local --yes --wait &&
    easel host add lab2 --address "$(lab_address lab2)" --user admin --host-key "$LAB_HOST_KEY_lab2" --site-key --yes --wait &&
    easel host add lab3 --address "$(lab_address lab3)" --yes --wait && on lab4 "$(easel host invite -o json | jq -r .command)" &&
    easel host accept lab4 --fingerprint "$(on lab4 cat /run/easel-join/fingerprint)" --wait
}
cluster_created() {
  local create=(create cluster "$CLUSTER" --control-plane 3 --workers 1 --version "$FIRST")
  equal "the number of warnings about leases" "$(easel "${create[@]}" --dry-run | grep -c 'is leased by DHCP')" 4 &&
    easel "${create[@]}" --yes --wait && write_data_first
}
write_data_first() { easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" && write_data before; }
# The folder on lab4 has a name that sftp must quote.
all_turned_on() {
  serve_alertmanager && on lab4 "mkdir -p \"/srv/it's [a] copy\"" &&
    on lab1 'mkdir -p /srv/{folder,remote,metrics} && rclone -q config create store alias remote /srv/remote >/dev/null' || return 1
  easel site set --repair all --repair-after 2 --follow-addresses on --notify "alertmanager+$ALERTMANAGER" --heartbeat "alertmanager+$ALERTMANAGER" \
    --metrics-file /srv/metrics/easel.prom --backup-key new --backup-to /srv/folder --backup-to control-planes --backup-to rclone:store: \
    --backup-to "ssh://root@$(lab_address lab4)/srv/it's [a] copy#$LAB_HOST_KEY_lab4" | sed -n 's/^The recovery key is: //p' >"$WORK/recovery-key"
  easel site test-notify && copied 4 && eventually 30 "the heartbeat" is_firing EaselHeartbeat
}
# copied COUNT: a new backup reaches that many targets.
copied() {
  local version
  easel backup cluster "$CLUSTER" --wait && version=$(easel get backups -o json | jq '[.items[].metadata.resourceVersion] | max') || return 1
  eventually 120 "the copies" site_has "[.status.copies[] | select(.storeVersion >= $version and .error == null)] | length == $1" ||
    { site_has .status.copies; return 1; }
}
