#!/bin/bash
# The hosts of a deleted cluster get a whole stack from one profile, with downloaded content. The cluster repairs an add-on without its site,
# and a volume outlives it.
# state: air-gap
# deadline: 20
# groups: short
. "$STEPS/stack.sh"

deleted
internet_on
easel content remove "$FIRST"
easel site set --downloads ask
stack_created

kill_easel engine
mv "$WORK/site" "$WORK/away"
kubectl -n edge delete deployment web
kubectl -n edge delete service web
eventually 60 "the deployment 'web' back" kubectl -n edge rollout status deployment/web --timeout=1s
eventually 60 "the service 'web' back" kubectl -n edge get service web
mv "$WORK/away" "$WORK/site"

keeper=$(control_plane_hosts)
easel delete cluster "$CLUSTER" --yes --wait
on "$keeper" 'test -s /var/lib/edge-stack/volume-1/times && rm -r /var/lib/edge-stack'
for host in "${LAB_HOSTS[@]}"; do host_is_clean "$host"; done
easel audit verify
