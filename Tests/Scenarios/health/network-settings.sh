#!/bin/bash
# A flushed packet filter and forwarding that was turned off return automatically, with a notice. Leaked pod addresses are released.
# state: 3+1
# deadline: 10
. "$STEPS/health.sh"

has_rules() { [[ $(on lab4 iptables-save | grep -c 'comment easel-') == 6 ]]; }
has_rules
on lab4 nft flush ruleset
eventually 30 "the return of the rules" has_rules
noticed "packet filter rule"
diagnosed "Restored Restored Restored Restored" lab4
repaired

on lab3 sysctl -w net.ipv4.ip_forward=0
eventually 30 "forwarding" on lab3 grep -x 1 /proc/sys/net/ipv4/ip_forward
noticed ip_forward
diagnosed Restored lab3
repaired

network=$(on lab4 cat /etc/cni/net.d/00-easel.conflist | grep -oE '10\.244\.[0-9]+')
on lab4 "cd /var/lib/cni/networks/easel && for n in \$(seq 2 254); do test -e $network.\$n || echo leaked >$network.\$n; done"
waiting_pod
noticed /var/lib/cni/networks/easel
phase_is Failed
diagnosed AddressesExhausted lab4
repaired
waiting_pod_runs
