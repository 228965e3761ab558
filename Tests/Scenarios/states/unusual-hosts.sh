#!/bin/bash
# The control plane lab1 and the worker lab2, on hosts whose shells print, with `lost+found`, without a default route, and with a cloned
# machine ID. The advice about leftovers of etcd has been followed.
# state: hosts
# deadline: 15

build() {
  easel site init --name lab
  for host in lab1 lab2 lab3; do
    on "$host" 'mkdir -p /var/lib/etcd/lost+found /var/lib/kubelet/lost+found /etc/rancher/node && echo secret >/etc/rancher/node/password'
    install -D -m 0644 /dev/stdin "$(host_root "$host")/etc/systemd/system/lab-boot.service.d/route.conf" <<<$'[Service]\nExecStartPost=ip route del default'
    on "$host" ip route del default
  done
  on lab1 cat /etc/machine-id | on lab4 'cat >/run/cloned-id && mount --bind /run/cloned-id /etc/machine-id'
  edit_on lab3 /home/op/.bashrc '1i printf "error Loading modules"'
  edit_on lab2 /home/admin/.bashrc '1i echo Welcome; echo clock offset 3'
  edit_on lab1 /root/.bashrc '1i printf Welcome; printf "motd: command not found" >\&2'
  add_hosts --site-key 2>&1 | has "host lab4 has the same machine ID as lab1"
  easel content pull "$FIRST"

  on lab2 mkdir /var/lib/etcd/member
  not easel create cluster "$CLUSTER" --control-plane 1 --control-plane-hosts lab2 --version "$FIRST" --yes --wait 2>"$WORK/stopped"
  has "failed (on lab2)" <"$WORK/stopped"
  has " host reset lab2, and" <"$WORK/stopped"
  easel abort "$(stopped_operation)" --yes --wait
  easel host reset lab2 --yes --wait
  equal "the content of /var/lib/etcd" "$(quietly lab2 ls -A /var/lib/etcd)" lost+found

  start_operation create cluster "$CLUSTER" --control-plane 1 --control-plane-hosts lab1 --workers 1 --worker-hosts lab2 --version "$FIRST"
  easel logs "$OPERATION" -f | contains "[kubelet-start]"
  save_kubeconfig
  equal "the number of Ready nodes" "$(ready_nodes)" 2
}
resume() {
  cluster_resumed
  equal "the default route" "$(quietly lab2 ip route show default)" ""
}

# Runs on a host, without what its shell prints.
quietly() { on "$1" "echo; echo BEGIN; ${*:2}" 2>/dev/null | sed '1,/^BEGIN$/d'; }
routes_of() { quietly "$1" 'ip -4 route show proto 73; ip -4 route show proto 74' | sort; }
has_routes() { equal "the routes of $1" "$(routes_of "$1")" "$2"; }
