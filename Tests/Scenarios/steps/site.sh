# site.sh: the site on this machine, its engine, and the lab's hosts; sourced.
# shellcheck shell=bash
# shellcheck source=basics.sh
. "$STEPS/basics.sh"

# easel WORD...
easel() { in_lab timeout --foreground "$STEP_LIMIT" "$EASEL" --state "$WORK/site" "$@"; }
on() { in_lab ssh -F "$LAB_SSH_CONFIG" -o BatchMode=yes -o ConnectTimeout=5 "$@"; }
host_root() { echo "$(lab_host_dir "$1")/root"; }
host_field() { easel get host "$1" -o json | jq -r "$2"; }
host_has() { grep -qF -e "$3" "$(host_root "$1")$2" || fail "$2 on $1 lacks '$3'"; }
# edit_on HOST FILE SED-SCRIPT: the script must change the file.
edit_on() {
  local before
  before=$(sha256sum <"$(host_root "$1")$2") && on "$1" "sed -i ${3@Q} $2" || return 1
  [[ $(sha256sum <"$(host_root "$1")$2") != "$before" ]] || fail "'$3' has not changed $2 on $1"
}
power_cut() { local host; for host in "$@"; do "$LAB_DIR/lab.sh" power-cut "$host" || return 1; done; }
power_on() { local host; for host in "$@"; do "$LAB_DIR/lab.sh" power-on "$host" || return 1; done; }
site_offline() { ip -n "$LAB_NETNS" address del "$LAB_GATEWAY/24" dev br0; }
site_online() { ip -n "$LAB_NETNS" address replace "$LAB_GATEWAY/24" dev br0; }
internet_cut() { internet_off && not in_lab curl -s --max-time 2 "http://$LAB_INTERNET"; }

# --- processes -----------------------------------------------------------------------------------------------------------

# easel_processes engine|ssh: those of the site, inside the lab's namespace.
easel_processes() {
  local pid command
  for pid in $(ip netns pids "$LAB_NETNS"); do
    # A process may end between the listing and the look.
    command=$({ tr '\0' ' ' <"/proc/$pid/cmdline"; } 2>/dev/null) || continue
    case $1:$command in
      engine:*"$WORK/site "*engine* | engine:*engine*"$WORK/site "*) echo "$pid" ;;
      ssh:*"$LAB_SSH_CONFIG -o BatchMode=yes -o ConnectTimeout=5"*) ;;
      ssh:ssh\ * | ssh:/usr/bin/ssh\ *) echo "$pid" ;;
    esac
  done
}
# kill_easel engine|ssh: fails if it hits nothing.
kill_easel() {
  local pid count=0
  for pid in $(easel_processes "$1"); do
    if kill -KILL "$pid" 2>/dev/null; then count=$((count + 1)); fi
  done
  ((count > 0)) || fail "no $1 was running" || return 1
  echo "    killed $count $1 process(es)"
}
no_engine_runs() { [[ -z $(easel_processes engine) ]]; }
# Afterwards none runs, whether one did or not.
without_engine() { no_engine_runs || kill_easel engine || no_engine_runs; }
# An engine that stays, as on a site with the systemd unit. A crash fails the scenario, although the next command would start another engine.
keep_engine() {
  {
    ip netns exec "$LAB_NETNS" "$EASEL" --state "$WORK/site" engine ||
      case $? in 132 | 133 | 134 | 135 | 136 | 139) echo "the engine crashed" >"$WORK/crash" ;; esac
  } >>"$WORK/leader.log" 2>&1 &
  disown
}

# --- hosts and their agents ----------------------------------------------------------------------------------------------

# add_hosts [OPTION...]: as root, with sudo, and with a sudo password.
add_hosts() {
  local host user key options
  for host in "${LAB_HOSTS[@]}"; do
    options=()
    case $host in lab2) user="admin" ;; lab3) user=op options=(--sudo-password-stdin) ;; *) user=root ;; esac
    key=LAB_HOST_KEY_$host
    easel host add "$host" --address "$(lab_address "$host")" --user "$user" --ssh-config "$LAB_SSH_CONFIG_UNKNOWN" \
      --host-key "${!key}" "${options[@]}" "$@" --yes --wait <<<"$LAB_SUDO_PASSWORD" || return 1
  done
  hosts_are_ready && record_traces
}
hosts_are_ready() {
  equal "the number of Ready hosts" "$(easel get hosts -o json | jq '[.items[] | select(.status.phase == "Ready")] | length')" "${#LAB_HOSTS[@]}"
}
# Whether the site has reached each host in its present boot.
hosts_are_seen() {
  local host
  for host in "${LAB_HOSTS[@]}"; do
    equal "the boot of $host" "$(host_field "$host" .status.bootID)" "$(on "$host" cat /proc/sys/kernel/random/boot_id | tail -n 1)" || return 1
  done
  hosts_are_ready
}
# Most scenarios make the repairs themselves.
repairs_off() { easel site set --repair off --renew-certificates off; }

# What a host's disk and kernel hold that a cluster could have left. Easel's own agent and what a running system writes are not it.
traces() {
  (cd "$(host_root "$1")" && find etc usr/local opt root var/lib var/log/pods var/log/containers usr/libexec -xdev \
    \( -path var/lib/easel -o -path 'var/lib/easel*' -o -path var/lib/systemd -o -path var/lib/containerd -o -path '*/easel-agent*' \
    -o -path var/lib/sudo -o -path var/lib/private \) -prune -o -type f -print 2>/dev/null | LC_ALL=C sort) || true
  find "$(lab_host_dir "$1")"/{kubelet,etcd} -mindepth 1 -maxdepth 1 | LC_ALL=C sort
  on "$1" 'iptables-save 2>/dev/null | grep -oE "^:(KUBE|CNI)-[A-Z-]+|easel-[a-z]+"; ip -br link | grep -oE "^(cni0|veth[^ ]*)"
    ip route show | grep -E "^10\.244\."; findmnt -rno TARGET | grep -E "^/var/lib/kubelet/|/sandboxes/|/run/netns/cni-"
    ls -d /sys/fs/cgroup/*/kubepods* 2>/dev/null; pgrep -a "kube|etcd"; grep easel.internal /etc/hosts; sha256sum /etc/containerd/config.toml'
}
record_traces() { local host; for host in "${LAB_HOSTS[@]}"; do traces "$host" >"$WORK/before-$host" || return 1; done; }
# A question that was asked before the cluster went may still wait for its answer.
host_is_clean() { eventually 20 "the return of $1 to how it was (< before, > now)" has_no_traces "$1"; }
has_no_traces() { diff "$WORK/before-$1" <(traces "$1"); }

agent_build() { "$1" version | cut -d' ' -f2; }
install_agent() { on "$2" 'cat >/root/agent && chmod +x /root/agent && /root/agent install-unit --place && rm /root/agent' <"$1"; }
runs_agent() {
  # shellcheck disable=SC2016 # expanded on the host
  equal "the running agent of $2" "$(on "$2" '/proc/$(systemctl show -P MainPID easel-agent)/exe version' | cut -d' ' -f2)" "$1"
}
# agents_are BUILD HOST...: the running process has that build, and the site knows it.
agents_are() {
  local host
  for host in "${@:2}"; do
    runs_agent "$1" "$host" && equal "the reported agent of $host" "$(host_field "$host" .status.agentVersion)" "$1" || return 1
  done
}

# --- the site itself -----------------------------------------------------------------------------------------------------

back_up_site() { echo 'a passphrase' >"$WORK/passphrase" && easel site backup "$WORK/$1.backup" --passphrase-file "$WORK/passphrase"; }
# Replaces the state directory by a backup. Content is not in a backup: it is moved over.
restore_site() {
  without_engine && mv "$WORK/site" "$WORK/lost" && easel site restore "$WORK/$1.backup" --passphrase-file "$WORK/passphrase" &&
    mv -T "$WORK/lost/content" "$WORK/site/content" && rm -rf "$WORK/lost"
}

operation_phase() { easel get operation "$1" -o json | jq -r .status.phase; }
# start_operation WORD...: sets OPERATION to its name, and does not wait.
start_operation() { OPERATION=$(easel "$@" --yes -o name) && OPERATION=${OPERATION#operation/}; }
stopped_operation() { easel get operations -o json | jq -r '.items[] | select(.status.phase == "Stopped") | .metadata.name'; }

show_logs() {
  local host
  echo "--- what Easel says"
  easel get operations 2>&1 | tail -n 20
  easel describe cluster "$CLUSTER" 2>&1 | tail -n 60
  easel events 2>&1 | tail -n 60
  for host in "${LAB_HOSTS[@]}"; do
    echo "--- $host"
    on "$host" 'systemctl --failed --no-legend; journalctl -q --no-pager -n 60 -u easel-agent
      journalctl -q --no-pager -n 30 -u kubelet | cut -c1-400' 2>&1
  done
  echo "--- pods"
  kubectl get pods -A -o wide --request-timeout 10s
  kubectl get events -A --request-timeout 10s | tail -n 40
}
