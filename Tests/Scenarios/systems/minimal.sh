#!/bin/bash
# Easel installs what bare hosts lack, and connects their pods by VXLAN. The cluster gets containerd 2, and an encrypted Secret is read after
# a restore on a new host.
# state: minimal
# deadline: 20

link_of() { easel get machines -o json | jq -c --arg node "$1" '.items[] | select(.spec.nodeName == $node) | .status.link | [.tunnel, .mtu]'; }

on lab1 '! command -v iptables containerd ip'
add lab1 2>"$WORK/report"
has "lab1 lacks (ip, iptables)" <"$WORK/report"
has "(apt-get install -y --no-install-recommends iproute2 iptables iputils-ping)" <"$WORK/report"
add lab2 --user admin
not add lab3 --user op --sudo-password-stdin <<<wrong 2>&1 | has "did not accept the password"
add lab3 --user op --sudo-password-stdin <<<"$LAB_SUDO_PASSWORD"
add lab4 --install-packages
on lab4 iptables --version

easel create cluster "$CLUSTER" --workers 2 --version "$SECOND" --yes --wait
easel check cluster "$CLUSTER"
save_kubeconfig
equal "the link of lab2" "$(link_of lab2)" '[true,1500]'
equal "the link of lab3" "$(link_of lab3)" '[true,1400]'
on lab1 '! command -v socat conntrack'

on lab2 ip link delete easel-vxlan
eventually 30 "the tunnel of lab2" on lab2 'ip -4 route show proto 73 | grep "dev easel-vxlan"'
eventually 60 "a check" easel check cluster "$CLUSTER"

use_containerd_2
easel content pull "$SECOND"
easel upgrade cluster "$CLUSTER" --tools --yes --wait
eventually 60 "containerd 2 on every node" runs_containerd_2
equal "the nodes at $SECOND" "$(nodes_at "$SECOND")" 3

make_secret kept
equal "the stored Secret" "$(stored_as lab1 kept)" encrypted
easel backup cluster "$CLUSTER" --wait
power_cut lab1
eventually 120 "lab1 being down" says "lab1 does not respond" easel diagnose "$CLUSTER"
easel restore cluster "$CLUSTER" --yes --wait
save_kubeconfig
secret_is_readable kept
equal "the stored Secret" "$(stored_as lab4 kept)" encrypted
easel check cluster "$CLUSTER"

easel delete cluster "$CLUSTER" --yes --wait
on lab2 'ip -o link; ip -o address; ip route' | not grep -E 'easel|cni0|10\.244\.'
