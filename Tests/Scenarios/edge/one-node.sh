#!/bin/bash
# One node with the profile edge serves a page and a database. A flushed packet filter is noticed. The host and the site are lost,
# and a new host gets all rows back.
# state: edge
# deadline: 20

new_hosts lab1
easel create cluster "$CLUSTER" --control-plane 1 --profile edge --image "$POSTGRES" --version "$FIRST" --yes --wait
members_are 1 0 "$FIRST"
easel check cluster "$CLUSTER"
kubectl top nodes | contains lab1
shop_deployed
shop_opened
eventually 60 "the page" page_is_at "$(lab_address lab1)"
eventually 90 "the page's address" says 'shop/page +http://shop\.example' easel describe cluster "$CLUSTER"

# A flush also takes the rules of the ingress's host ports, which only a new pod gets back.
on lab1 nft flush ruleset
eventually 420 "the failed check, without a request" condition_is Working False
diagnose
diagnosis_has "delete the ingress controller's pod"
kubectl -n traefik delete pods --all
eventually 120 "the page" page_is_at "$(lab_address lab1)"
eventually 120 "the check" easel check cluster "$CLUSTER"

shop_survives_loss_of lab1
