#!/bin/bash
# The check finds lost full-size packets, and a host whose MTU is smaller than the others'.
# state: 3+1
# deadline: 10
. "$STEPS/health.sh"

on lab4 'nft add table ip lab && nft add chain ip lab mtu "{ type filter hook forward priority -10; }" && nft add rule ip lab mtu meta length gt 1400 drop'
check_fails "with small packets, but not"
phase_is Failed
diagnosed CheckFailed "full-size packets"
on lab4 nft delete table ip lab
healthy

# Where all hosts have the smaller MTU, each tells its own pods so. One host alone loses what the others send.
on lab4 ip link set eth0 mtu 1300
check_fails "with small packets, but not"
for host in lab1 lab2 lab3; do on "$host" ip link set eth0 mtu 1300; done
easel check cluster "$CLUSTER"
for host in "${LAB_HOSTS[@]}"; do on "$host" ip link set eth0 mtu 1500; done
healthy
