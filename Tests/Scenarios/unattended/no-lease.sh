#!/bin/bash
# A cluster of one node keeps working when its lease ends, and follows the next one.
# state: unattended
# deadline: 20

# Through the host's namespaces, as it has no address.
inside() { nsenter -a -t "$(recorded_process "$(lab_host_dir lab1)/init.pid")" env -i HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin "$@"; }
lacks_lease() { [[ -z $(inside ip -4 address show dev eth0) ]]; }

easel delete cluster "$CLUSTER" --yes --wait
easel site set --backup-to none
easel create cluster "$CLUSTER" --control-plane-hosts lab1 --version "$FIRST" --yes --wait
save_kubeconfig
write_data before

end_server dnsmasq
eventually 180 "the end of the lease" lacks_lease
inside sh -c 'pkill -KILL -x "etcd|kube-apiserver" && systemctl restart kubelet'
eventually 240 "a working cluster" inside easel check cluster "$CLUSTER"
serve_leases 29 23 27 28
eventually 600 "the move of the cluster" has_followed lab1
is_whole 1 0
equal "the held address" "$(on lab1 ip -o address show label lo:easel)" ""
