#!/bin/bash
# An upgrade replaces the routes unit of earlier releases. Control planes join beside `lost+found`, which a deletion leaves alone.
# state: unusual-hosts
# deadline: 15

# That unit ran once, at boot.
on lab2 "printf '[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n[Install]\nWantedBy=multi-user.target\n' \
  >/etc/systemd/system/easel-routes.service && systemctl daemon-reload && systemctl restart easel-routes"
easel content pull "$SECOND"
easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait
all=$(routes_of lab2)
on lab2 ip route flush proto 73
eventually 15 "the return of the routes" has_routes lab2 "${all:?}"

easel scale cluster "$CLUSTER" --control-plane 3 --yes --wait
equal "the number of Ready nodes" "$(ready_nodes)" 4
on lab3 test -d /var/lib/etcd/lost+found

easel delete cluster "$CLUSTER" --yes --wait
for host in lab1 lab2 lab3; do
  has_routes $host ""
  equal "the routes unit of $host" "$(quietly $host systemctl is-active easel-routes)" inactive
  equal "the content of /var/lib/etcd on $host" "$(quietly $host ls -A /var/lib/etcd)" lost+found
done
