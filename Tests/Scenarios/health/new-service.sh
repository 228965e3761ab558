#!/bin/bash
# A connection that comes before kube-proxy's rule does not hang, from a host or from a pod. A real machine in the Service network stays
# reachable.
# state: 1+1
# deadline: 8
. "$STEPS/health.sh"

waiting_pod
waiting_pod_runs
# shellcheck disable=SC2016 # expanded on the host
in_pod='ip netns exec "$(ip netns | grep -om 1 "^cni-[^ ]*")"'

# For its first second the connection finds no translation, as if kube-proxy had not started.
on lab4 bash -e <<END
iptables -t nat -I PREROUTING -d 10.96.0.1 -j ACCEPT
$in_pod timeout 20 bash -c ': </dev/tcp/10.96.0.1/443' &
sleep 1
iptables -t nat -D PREROUTING -d 10.96.0.1 -j ACCEPT
wait \$!
END

# The lab's gateway drops these packets silently. A hang would end with the status 124.
exits 1 on lab1 "timeout 10 bash -c ': </dev/tcp/10.96.7.7/443'" | contains refused
exits 1 on lab4 "$in_pod timeout 10 bash -c ': </dev/tcp/10.96.7.7/443'" | contains refused

ip -n "$LAB_NETNS" address add 10.96.8.8/32 dev lo
on lab1 "timeout 10 bash -c ': </dev/tcp/10.96.8.8/80'"
on lab4 "$in_pod timeout 10 bash -c ': </dev/tcp/10.96.8.8/80'"
healthy
