# fleet.sh: three sites with a cluster each, and a git host on lab4; sourced.
# lab1 is connected, lab2 is behind NAT, and lab3 has no network. lab3 stands in for a box: its menu is real, and its stick is a folder.
# shellcheck shell=bash disable=SC2153,SC2034 # the lab sets some variables, and the scenarios use others
# shellcheck source=screen.sh
. "$STEPS/screen.sh"
SITES=(lab1 lab2 lab3)
URL=git@$(lab_address lab4):shops

# Through the host's namespaces, as ssh does not reach two of them.
entry() { echo nsenter -a -t "$(recorded_process "$(lab_host_dir "$1")/init.pid")" env -i HOME=/root TERM=screen LANG=C.UTF-8 PATH=/usr/local/bin:/usr/sbin:/usr/bin; }
at() { $(entry "$1") "${@:2}"; }
# easel WORD...
easel() { at lab1 easel "$@"; }
in_office() { in_lab env HOME="$WORK" LANG=C.UTF-8 PATH="$WORK/bin:$PATH" "$@"; }
# fleet WORD...: the words follow `easel fleet`.
fleet() { in_office "$EASEL" --fleet "$WORK/shops" fleet "$@"; }
at_host() { at lab4 runuser -u git -- git -C /home/git/shops -c user.name=alice -c user.email=alice "$@"; }
# reports SITE CONDITION: a sync fails while it has a forgery to name.
reports() { { fleet sync || true; } && site_reports "$@"; }
site_reports() { fleet status -o json | jq -e --arg name "$1" ".sites[] | select(.name == \$name) | $2"; }
runs() { at "$1" kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes | grep -E " Ready .* $2"; }

# With this machine's git and libcurl, which the package recommends and the lab's hosts lack.
installed() {
  local host
  for host in "${LAB_HOSTS[@]}"; do
    { ldd /usr/bin/{curl,git} | awk '$3 ~ /^\// {print substr($3, 2)}' | sort -u; printf '%s\n' usr/bin/git{,-shell,-upload-pack,-receive-pack}; } |
      tar -C / -ch -T - | at "$host" tar -C / -x --skip-old-files &&
      tar -C "$(dirname "$EASEL")" -c ./easel ./easel-agent | at "$host" tar -C /usr/local/bin -x &&
      at "$host" tee /etc/systemd/system/easel-engine.service <"$LAB_CHECKOUT/assets/easel-engine.service" >/dev/null &&
      at "$host" sh -c 'mkdir -p /etc/easel && cat >/etc/easel/sources.yaml && systemctl daemon-reload' <"$LAB_SOURCES" || return 1
  done
}

site_created() {
  at "$1" easel site init --name "$1" && at "$1" systemctl -q enable --now easel-engine && at "$1" easel host add "$1" --local --yes --wait &&
    at "$1" easel create cluster "$CLUSTER" --version "$FIRST" --yes --wait
}

networks_cut() {
  ip -n "$LAB_NETNS" link set v3 nomaster && in_lab sysctl -qw net.ipv4.ip_forward=1 net.ipv4.conf.{all,br0}.send_redirects=0 &&
    in_lab nft "table ip nat { chain out { type nat hook postrouting priority 100; ip saddr $(lab_address lab2) ip daddr $(lab_address lab4) masquerade; }; }" &&
    at lab2 ip route replace "$(lab_address lab4)" via "$LAB_GATEWAY" && at lab4 ip route replace blackhole "$(lab_address lab2)" &&
    at lab2 nft 'table ip outside { chain in { type filter hook input priority 0; iifname eth0 ct state new drop; }; }' && not on lab2 true && not on lab3 true
}

authorize() { sed 's/^/restrict /' | at lab4 tee -a /home/git/.ssh/authorized_keys; }

# stick_carried KEY...: takes the stick to the box, presses these keys in its menu, and brings it back.
stick_carried() {
  fleet sync --stick "$WORK/stick" && tar -C "$WORK" -c stick | at lab3 sh -c 'rm -rf /srv/stick && tar -C /srv -x' &&
    open_console "$(entry lab3) easel box console --logged-in" && see 'Enter menu' && answer "" && see 'fleet' && screen send-keys "$@" &&
    see 'pull the stick' && screen capture-pane -p && at lab3 tar -C /srv -c stick | tar -C "$WORK" -x && fleet sync --stick "$WORK/stick"
}

ordered_operations() { at "$1" easel get operations -o json | jq '[.items[] | select(.spec.actor | endswith("(fleet)"))] | length'; }
unharmed() {
  eventually 60 "a clean report" reports lab2 '.causes == [] and .order == "Applied"' && runs lab2 "$FIRST" &&
    equal "the number of ordered operations" "$(ordered_operations lab2)" 0
}

suspend_lab() { :; }
show_logs() {
  local host
  fleet status
  for host in "${SITES[@]}"; do
    echo "--- $host"
    at "$host" sh -c 'easel fleet status; easel status; easel events | tail -n 30'
  done
}

# --- releases ------------------------------------------------------------------------------------------------------------

LATER=9.0.0
CONTENT=$WORK/shops/content

# A site that is no box upgrades Easel itself, and syncs with a stick by a command.
stick_plugged_in() {
  fleet sync --stick "$WORK/stick" && tar -C "$WORK" -c stick | at lab3 sh -c 'rm -rf /srv/stick && tar -C /srv -x' &&
    at lab3 easel fleet sync --stick /srv/stick && at lab3 tar -C /srv -c stick | tar -C "$WORK" -x && fleet sync --stick "$WORK/stick"
}

# The later release is this one with another number.
release_added() {
  local program
  mkdir -p "$WORK/later"
  for program in easel easel-agent; do
    LC_ALL=C sed -E "s/(@\(#\)Easel release )[0-9]\.[0-9]\.[0-9]/\1$LATER/" "$(dirname "$EASEL")/$program" |
      install /dev/stdin "$WORK/later/$program" || return 1
  done
  in_office "$WORK/later/easel" content add-easel "$CONTENT"
}

# Its engine ruins the store, and ends.
release_broken() {
  local file index=$CONTENT/content.json
  file=$CONTENT/$(jq -r '.items[] | select(.name == "easel").path' "$index")
  cat >"$file" <<END
#!/bin/sh
case "\$*" in *version*) echo '{"version": "$LATER"}' && exit ;; esac
echo garbage >/var/lib/easel/state.db
echo 'no such table: hosts' >&2
exit 1
END
  jq --arg digest "$(sha256sum <"$file" | cut -c -64)" --argjson size "$(stat -c %s "$file")" \
    '(.items[] | select(.name == "easel")) += {sha256: $digest, size: $size}' "$index" >"$WORK/index" && cp "$WORK/index" "$index"
}

committed() { in_office git -C "$WORK/shops" add --all && in_office git -C "$WORK/shops" commit -qm "$1"; }
agent_is() { at "$1" easel get host "$1" -o json | jq -e --arg version "$2" '.status.agentVersion | startswith($version)'; }
