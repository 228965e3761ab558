#!/bin/bash
# Three control planes with the profile edge and a range of addresses serve a page and a database. All of them and the site are lost,
# and a new host gets all rows back.
# state: edge
# deadline: 20
# load: all

new_hosts lab1 lab2 lab3
easel create cluster "$CLUSTER" --control-plane 3 --profile edge --set addresses=10.79.0.240-10.79.0.243 --image "$POSTGRES" \
  --version "$FIRST" --yes --wait
members_are 3 0 "$FIRST"
shop_deployed
shop_opened
for address in $(control_plane_addresses) 10.79.0.240; do eventually 60 "the page" page_is_at "$address"; done
kubectl -n shop expose deployment page --name direct --port 80 --type LoadBalancer
eventually 60 "the Service's own address" page_is_at 10.79.0.241
shop_survives_loss_of lab1 lab2 lab3
eventually 120 "the page at the shared address" page_is_at 10.79.0.240
