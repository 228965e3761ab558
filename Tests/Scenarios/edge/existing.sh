#!/bin/bash
# Without the profile edge, the diagnosis names what nothing serves, and its advice makes the shop work. A repair brings an add-on's
# image back. The check fails while the ingress does.
# state: edge
# deadline: 20

new_hosts lab1
easel create cluster "$CLUSTER" --control-plane 1 --image "$POSTGRES" --version "$FIRST" --yes --wait
members_are 1 0 "$FIRST"
shop_deployed
kubectl -n shop expose deployment page --name direct --port 80 --type LoadBalancer
for object in 'claim shop/data-db-0' 'Ingress shop/page' 'LoadBalancer shop/direct'; do
  eventually 240 "the finding" says "(nothing serves the) $object" easel diagnose "$CLUSTER"
done

easel upgrade cluster "$CLUSTER" --profile edge --yes --wait
# The scheduler would try them again only after five minutes.
kubectl -n shop delete pods --all
shop_opened
eventually 60 "the page" page_is_at "$(lab_address lab1)"
refused "(includes) the address of host" upgrade cluster "$CLUSTER" --set addresses=10.79.0.20-10.79.0.30
easel upgrade cluster "$CLUSTER" --set addresses=10.79.0.240-10.79.0.243 --yes --wait
for address in 10.79.0.240 10.79.0.241; do eventually 60 "the page" page_is_at "$address"; done
easel check cluster "$CLUSTER"
says 'shop/direct (loses its address)' easel upgrade cluster "$CLUSTER" --set addresses=10.79.0.246-10.79.0.247 --dry-run
eventually 120 "the end of the findings" not says 'nothing serves' easel diagnose "$CLUSTER"

on lab1 "ctr -n k8s.io images rm $EDGE_BUSYBOX"
eventually 120 "the finding" says 'library/busybox' easel diagnose "$CLUSTER"
easel repair cluster "$CLUSTER" --yes --wait
on lab1 'ctr -n k8s.io images ls -q' | contains "$EDGE_BUSYBOX"

# Traefik's own probes use another port, so nothing mends this.
# shellcheck disable=SC2016 # it expands on the host
on lab1 'for chain in PREROUTING OUTPUT; do iptables -t raw -I $chain -p tcp --dport 80 -j DROP; done'
exits 1 easel check cluster "$CLUSTER" | has ingress
