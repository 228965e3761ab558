#!/bin/bash
# Three control planes and a worker are upgraded while the engine, ssh and an agent are killed and a host reboots.
# state: air-gap
# deadline: 20
# load: all

image_is() { grep -q "kube-apiserver:$2" "$(host_root "$1")$MANIFESTS/kube-apiserver.yaml"; }
is_upgrading() { pgrep --ns "$(recorded_process "$(lab_host_dir "$1")/init.pid")" --nslist pid -f 'kubeadm upgrade'; }
any_is_upgraded() { image_is lab1 "$SECOND" || image_is lab2 "$SECOND" || image_is lab3 "$SECOND"; }
# Finds a control plane that still has the old version, and whose new kubeadm is at work.
find_victim() {
  for victim in lab1 lab2 lab3; do
    if image_is "$victim" "$FIRST" && is_upgrading "$victim"; then return; fi
  done
  return 1
}
print_outages() {
  awk 'function close_gap(k) { if (since[k]) { d = last - since[k]; total[k] += d; n[k]++; if (d > longest[k]) longest[k] = d; since[k] = 0 } }
    NF == 3 { last = $1; for (k = 2; k <= 3; k++) if ($k) close_gap(k); else if (!since[k]) since[k] = $1 }
    END { for (k = 2; k <= 3; k++) close_gap(k)
      printf "    outage of the endpoint: %d times, %.1f s in all, longest %.1f s\n", n[2], total[2], longest[2]
      printf "    outage of every member: %d times, %.1f s in all, longest %.1f s (%d polls)\n", n[3], total[3], longest[3], NR }' "$WORK/poll.log"
}

easel scale cluster "$CLUSTER" --control-plane 3 --yes --wait
difference_carried
edited_by_hand lab4 /etc/containerd/config.toml upgrade cluster "$CLUSTER" --version "$SECOND"
serve poll bash "$STEPS/poll.sh" "$(host_root lab4)" "api.$CLUSTER.easel.internal" 10.79.0.2{1,2,3}
start_operation upgrade cluster "$CLUSTER" --version "$SECOND"

eventually 900 "work on the first host" find_victim
kill_easel engine
keep_engine
eventually 900 "the first control plane at $SECOND" any_is_upgraded
kill_easel ssh
eventually 900 "an upgrade running on another control plane" find_victim
on "$victim" systemctl kill --kill-who=all --signal=KILL easel-agent
eventually 900 "an upgrade running again" find_victim
on "$victim" systemctl --no-block reboot

easel logs "$OPERATION" -f >"$WORK/followed"
end_server poll
print_outages
members_are 3 1 "$SECOND"
backed_up
settings_hold
edit_is_saved lab4 /etc/containerd/config.toml
