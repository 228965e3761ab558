# unattended.sh: a site that runs by itself on lab1, as a unit, with hosts that lease their addresses from dnsmasq; sourced.
# lab1 to lab3 are control planes. The site reaches lab2 and lab3 by ssh, and the worker lab4 dials it, as a box does.
# shellcheck shell=bash disable=SC2153,SC2154 # the lab sets the variables
# shellcheck source=moving.sh
. "$STEPS/moving.sh"
MONITORING=$LAB_CACHE/monitoring/1
ALERTMANAGER=http://$LAB_GATEWAY:9093

# easel WORD...
easel() { on lab1 "timeout $STEP_LIMIT easel ${*@Q}"; }
keep_engine() { on lab1 systemctl start easel-engine; }
without_engine() { on lab1 systemctl stop easel-engine; }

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
has_lease() { on "$1" "ip -4 -o address show dynamic | grep -F 'inet $(lab_address "$1")/'"; }

alerts() { in_lab curl -sf "$ALERTMANAGER/api/v2/alerts"; }
# is_firing CAUSES
is_firing() { alerts | jq -e --arg name "Easel$1" 'any(.labels.alertname == $name)'; }
is_quiet() { alerts | jq -e '[.[].labels.alertname] - ["EaselTest"] == ["EaselHeartbeat"]'; }
site_has() { easel site show -o json | jq -e "$1"; }

# With this machine's libcurl, which the package recommends and the lab's hosts lack.
installed() {
  ldd "$(command -v curl)" | awk '$3 ~ /^\// {print substr($3, 2)}' | tar -C / -ch -T - | on lab1 tar -C / -x --skip-old-files || return 1
  tar -C "$(dirname "$EASEL")" -c ./easel ./easel-agent -C "$MONITORING" rclone | on lab1 tar -C /usr/local/bin -x
}
hosts_leased() {
  local host
  serve_leases 21 22 23 24
  for host in "${LAB_HOSTS[@]}"; do on "$host" systemctl -q enable --now --no-block systemd-networkd || return 1; done
  for host in "${LAB_HOSTS[@]}"; do eventually 60 "the lease of $host" has_lease "$host" || return 1; done
}

# copied COUNT: a new backup reaches that many targets.
copied() {
  local version
  easel backup cluster "$CLUSTER" --wait && version=$(easel get backups -o json | jq '[.items[].metadata.resourceVersion] | max') || return 1
  eventually 120 "the copies" site_has "[.status.copies[] | select(.storeVersion >= $version and .error == null)] | length == $1" ||
    { site_has .status.copies; return 1; }
}
# automatic VERB: the newest operation is of that kind, has succeeded, and nobody has asked for it.
automatic() {
  easel get operations -o json | jq -e --arg verb "$1" '.items | max_by(.spec.requestedAt) |
    .spec.verb == $verb and .status.phase == "Succeeded" and (.spec.actor | endswith("automation"))'
}
has_followed() {
  local host
  automatic change-addresses || return 1
  for host in "$@"; do node_address_is "$host" "$(lab_address "$host")" || return 1; done
}
