#!/bin/bash
# fleet-test.sh [PHASE...]: three sites with a cluster each, and a git host on lab4. With names of functions, it runs only those, and keeps the lab.
# lab1 is connected, lab2 is behind NAT, and lab3 has no network. lab3 stands in for a box: its menu is real, and its stick is a folder.
# shellcheck disable=SC2153 # the lab sets the variables
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=screen.sh
. "$here/screen.sh"

SITES=(lab1 lab2 lab3)
URL=git@$(lab_address lab4):shops

# Through the host's namespaces, as ssh does not reach two of them.
entry() { echo nsenter -a -t "$(recorded_process "$(lab_host_dir "$1")/init.pid")" env -i HOME=/root TERM=screen LANG=C.UTF-8 PATH=/usr/local/bin:/usr/sbin:/usr/bin; }
at() { $(entry "$1") "${@:2}"; }
easel() { at lab1 easel "$@"; }
in_office() { in_lab env HOME="$WORK" LANG=C.UTF-8 PATH="$WORK/bin:$PATH" "$@"; }
fleet() { in_office "$EASEL" --fleet "$WORK/shops" fleet "$@"; }
at_host() { at lab4 runuser -u git -- git -C /home/git/shops -c user.name=alice -c user.email=alice "$@"; }
open_console() { screen kill-server 2>/dev/null; sleep 0.5; in_office tmux -S "$WORK/tmux" new-session -d -x 80 -y 24 "$@"; }
says() { local text; text=$("${@:2}" 2>&1); grep -E "$1" <<<"$text" || fail "no '$1' in: $text"; }
reports() { fleet sync; fleet status -o json | jq -e --arg name "$1" ".sites[] | select(.name == \$name) | $2" || { sleep 2; false; }; }
runs() { says "Ready .* $2" at "$1" kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes; }

# With this machine's git and libcurl, which the package recommends and the lab's hosts lack.
installed() {
  local host
  for host in "${LAB_HOSTS[@]}"; do
    { ldd /usr/bin/{curl,git} | awk '$3 ~ /^\// {print substr($3, 2)}' | sort -u; printf '%s\n' usr/bin/git{,-shell,-upload-pack,-receive-pack}; } |
      tar -C / -ch -T - | at "$host" tar -C / -x --skip-old-files &&
      tar -C "$(dirname "$EASEL")" -c easel easel-agent | at "$host" tar -C /usr/local/bin -x &&
      at "$host" tee /etc/systemd/system/easel-engine.service <"$LAB_CHECKOUT/assets/easel-engine.service" >/dev/null &&
      at "$host" sh -c 'mkdir -p /etc/easel && cat >/etc/easel/sources.yaml && systemctl daemon-reload && systemctl try-restart easel-engine' <"$LAB_SOURCES" || return 1
  done
}

site_created() {
  at "$1" easel site init --name "$1" && at "$1" systemctl -q enable --now easel-engine && at "$1" easel host add "$1" --local --yes --wait &&
    at "$1" easel create cluster "$CLUSTER" --version "$FIRST" --yes --wait
}

sites_created() {
  local host
  for host in "${SITES[@]}"; do site_created "$host" >"$WORK/$host.log" 2>&1 & done
  wait
  for host in "${SITES[@]}"; do runs "$host" "$FIRST" || { tail "$WORK/$host.log"; return 1; }; done
}

networks_cut() {
  ip -n "$LAB_NETNS" link set v3 nomaster && in_lab sysctl -qw net.ipv4.ip_forward=1 net.ipv4.conf.{all,br0}.send_redirects=0 &&
    in_lab nft "table ip nat { chain out { type nat hook postrouting priority 100; ip saddr $(lab_address lab2) ip daddr $(lab_address lab4) masquerade; }; }" &&
    at lab2 ip route replace "$(lab_address lab4)" via "$LAB_GATEWAY" && at lab4 ip route replace blackhole "$(lab_address lab2)" &&
    at lab2 nft 'table ip outside { chain in { type filter hook input priority 0; iifname eth0 ct state new drop; }; }' && ! on lab2 true && ! on lab3 true
}

networks_restored() {
  ip -n "$LAB_NETNS" link set v3 master br0; in_lab sysctl -qw net.ipv4.ip_forward=0; in_lab nft delete table ip nat
  at lab2 ip route delete "$(lab_address lab4)"; at lab4 ip route delete "$(lab_address lab2)"; at lab2 nft delete table ip outside
}

authorize() { sed 's/^/restrict /' | at lab4 tee -a /home/git/.ssh/authorized_keys; }

fleet_created() {
  install -D /dev/stdin "$WORK/bin/ssh" <<<"#!/bin/sh"$'\n'"exec /usr/bin/ssh -F $LAB_SSH_CONFIG \"\$@\"" &&
    at lab4 sh -c 'useradd -m -p "*" -s /usr/bin/git-shell git && runuser -u git -- mkdir /home/git/.ssh /home/git/shops' && authorize <"$LAB_KEY.pub" &&
    at_host init -q --bare -b main && in_office "$EASEL" fleet init "$WORK/shops" --signer alice --remote "$URL" &&
    sed -i 's/^syncSeconds.*/syncSeconds: 10/' "$WORK/shops/fleet.yaml" && in_office git -C "$WORK/shops" commit -qam 'Sync often' && mkdir "$WORK/stick" &&
    fleet sync --stick "$WORK/stick"
}

# stick_carried KEY...: takes the stick to the box, presses these keys in its menu, and brings it back.
stick_carried() {
  fleet sync --stick "$WORK/stick" && tar -C "$WORK" -c stick | at lab3 sh -c 'rm -rf /srv/stick && tar -C /srv -x' &&
    open_console "$(entry lab3) easel box console --logged-in" && see 'Enter menu' && answer "" && see 'fleet' && screen send-keys "$@" &&
    see 'pull the stick' && screen capture-pane -p && at lab3 tar -C /srv -c stick | tar -C "$WORK" -x && fleet sync --stick "$WORK/stick"
}

sites_joined() {
  local host
  # The first attempt fails, and prints the key for the git host. The engine tries again.
  for host in lab1 lab2; do at "$host" easel fleet join "$URL" | grep -o 'ssh-ed25519 .*' | authorize; done
  at lab3 sh -c 'mkdir -p /usr/lib/easel /var/lib/easel-box /run/easel-box /run/media/stick && touch /usr/lib/easel/update /var/lib/easel-box/site &&
    echo none >/var/lib/easel-box/password && cat >/usr/lib/easel/sticks && chmod +x /usr/lib/easel/sticks' <<'END' || return 1
#!/bin/sh
case $1 in list) printf '/run/media/stick\t0\tSTICK\n' ;; open) mount --bind /srv/stick "$2" ;; close) umount "$2" ;; esac
END
  stick_carried F Enter Enter Enter || return 1
  for host in "${SITES[@]}"; do
    eventually 120 "the report of $host" reports "$host" true &&
      fleet accept "$host" --label region=south --fingerprint "$(at "$host" easel fleet status | awk '$1 == "Fingerprint" {print $2}')" || return 1
  done
  fleet set lab1 --ssh ssh://root@lab1
}

is_upgraded() { at lab3 easel fleet status | grep Applied || { sleep 2; false; }; }

# The stick carries no file that lab3 has.
rolled_out() {
  local host done=".order == \"Applied\" and .health == \"Healthy\" and .versions == [\"$SECOND\"]"
  fleet rollout --version "${SECOND%.*}" --selector region=south --waves 1,10%,100% --yes &&
    eventually 300 "the start of the first wave" reports lab1 '.order == "Applying"' && says 'wave 1 of 2 waits for lab1' fleet sync &&
    eventually 900 "the first wave" reports lab1 "$done" && fleet sync --stick "$WORK/stick" || return 1
  ! at lab3 cat /var/lib/easel/content/content.json | grep -Ff <(ls "$WORK"/stick/*/content) && stick_carried F &&
    eventually 900 "the upgrade behind NAT" reports lab2 "$done" && eventually 900 "the upgrade by stick" is_upgraded && stick_carried F &&
    equal "the content on the stick" "$(ls "$WORK"/stick/*/content)" "" || return 1
  for host in "${SITES[@]}"; do runs "$host" "$SECOND" && says 'alice \(fleet\) +upgrade' at "$host" easel audit list || return 1; done
}

shown_in_console() {
  local host
  open_console "$EASEL" --fleet "$WORK/shops"
  for host in "${SITES[@]}"; do see "$host +Healthy +Applied +$SECOND" || return 1; done
  screen capture-pane -p && answer "" && see 'Clusters' && see "$CLUSTER" && screen send-keys Q && see 'fleet shops' &&
    screen send-keys j Enter && see 'signed by alice' && screen capture-pane -p && screen kill-server
}

unharmed() {
  eventually 60 "a clean report" reports lab2 '.causes == [] and .order == "Applied"' && runs lab2 "$SECOND" &&
    equal "the number of ordered operations" "$(at lab2 easel get operations -o json | jq '[.items[] | select(.spec.actor | endswith("(fleet)"))] | length')" 1
}

# The git host's owner orders the deletion of a cluster, with a key of their own.
order_forged() {
  local git=(in_office git -C "$WORK/forged" -c user.name=alice -c user.email=alice -c gpg.format=ssh -c "user.signingkey=$LAB_KEY")
  in_office git clone -q "$URL" "$WORK/forged" && echo "alice $(cat "$LAB_KEY.pub")" >>"$WORK/forged/allowed_signers" &&
    fleet status lab2 -o json | jq -r '"deleteClusters: {edge: \(.clusters[0].uid)}"' >>"$WORK/forged/sites/lab2/member.yaml" &&
    "${git[@]}" commit -S -qam 'Delete' && "${git[@]}" push -q && eventually 60 "the rejection" reports lab2 '.causes == ["ForgedOrder"]' &&
    says 'forged or unsigned' fleet sync && fleet sync --overwrite && unharmed
}

report_forged() {
  local ref=refs/easel/reports/lab3
  at_host update-ref $ref "$(at_host cat-file commit $ref | sed "s/$SECOND/v1.99.0/" | at_host hash-object -w -t commit --stdin)" &&
    says 'forged report for lab3' fleet sync && reports lab3 ".causes == [\"ForgedReport\"] and .versions == [\"$SECOND\"]"
}

branch_rewound() {
  at_host update-ref refs/heads/main main~2 && eventually 60 "the rejection" says rewound at lab2 easel fleet status && says rewound fleet sync && unharmed
}

changed_locally() {
  at lab2 easel set cluster "$CLUSTER" --patch-command true && eventually 60 "the divergence" reports lab2 '.order == "Diverged"' &&
    says 'patchCommand.* at the site' fleet status lab2 && fleet resolve lab2 --keep fleet --yes && unharmed &&
    equal "the local setting" "$(at lab2 easel get cluster "$CLUSTER" -o json | jq .spec.maintenance)" null
}

repository_lost() {
  at lab4 sh -c 'rm -r /home/git/shops/*' && eventually 60 "the loss being named" says 'missing or empty' at lab2 easel fleet status &&
    says 'missing or empty' fleet sync && at lab2 easel backup cluster "$CLUSTER" --wait && at_host init -q --bare -b main && says published fleet sync &&
    eventually 60 "the new report" at_host rev-parse refs/easel/reports/lab2 && unharmed
}

(($# == 0)) || export LAB_KEEP=1 LAB_CONTINUE=1
begin_scenario
trap '{ screen kill-server; networks_restored; } 2>/dev/null; finish' EXIT
(($# > 0)) || set -- installed sites_created networks_cut fleet_created sites_joined rolled_out shown_in_console order_forged report_forged branch_rewound \
  changed_locally repository_lost
for name in "$@"; do phase "$name" "$name"; done
[[ -z $failure ]] || fleet status
end_scenario
