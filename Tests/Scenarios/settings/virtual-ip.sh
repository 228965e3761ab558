#!/bin/bash
# The virtual IP is changed and survives the loss of its holder. Settings are removed, and a deletion leaves clean hosts.
# state: all-settings
# deadline: 20

other=10.79.0.101
change '.controlPlane.replicas = 3 | .controlPlane.hosts = ["lab1", "lab2", "lab3"] | .pools = [{name: "workers", replicas: 1, hosts: ["lab4"]}]'
members_are 3 1 "$FIRST"
change ".controlPlane.virtualIP = \"$other\""
server_is $other
eventually 60 "a response at the new address" responds
equal "who holds the former address" "$(holders_of "$VIRTUAL_IP")" ""

holder=$(holders_of $other)
power_cut "${holder:?}"
eventually 90 "a response with the same kubeconfig" responds
power_on "$holder"
eventually 180 "the return of $holder" responds --context "$(machine_on "$holder")"
healthy

# The API servers keep theirs: they have restarted for them already.
change '.settings |= {apiServer, images} | del(.controlPlane.virtualIP) | .controlPlane.schedulable = false'
eventually 60 "the default pod capacity" max_pods_are lab4 110
equal "who holds the address" "$(holders_of $other)" ""
equal "the number of tainted nodes" \
  "$(kubectl get nodes -o json | jq '[.items[] | select(.spec.taints[]?.key == "node-role.kubernetes.io/control-plane")] | length')" 3
on lab4 "! grep -q auth /etc/containerd/config.toml && ! ls /etc/containerd/certs.d/*/hosts.toml 2>/dev/null"
service_resolves lab4
deleted
