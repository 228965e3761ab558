#!/bin/bash
# Three control planes that store Secrets in plain text. As on Flatcar, the unit of lab2's containerd names another file.
# state: hosts
# deadline: 15
. "$STEPS/secrets.sh"

build() {
  on lab2 'containerd config default >/usr/share/containerd.toml && mkdir -p /etc/systemd/system/containerd.service.d &&
    printf "[Service]\nExecStart=\nExecStart=/usr/bin/containerd --config /usr/share/containerd.toml\n" >/etc/systemd/system/containerd.service.d/10-os.conf &&
    systemctl daemon-reload && systemctl restart containerd && echo original >/etc/motd'
  add_hosts
  easel create cluster "$CLUSTER" --control-plane 3 --version "$SECOND" --encrypt-secrets false --yes --wait
  save_kubeconfig
  make_secret early
  equal "the stored Secret" "$(stored_as lab1 early)" plain
  equal "tunnels on an open network" "$(on lab2 ip -o link show type vxlan)" ""
}
resume() { cluster_resumed; }
