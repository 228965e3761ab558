#!/bin/bash
# A box with an image of the release f395692d updates from a stick to today's, and blesses it. Its site, cluster, data and password survive.
# state: box-f395692d
# deadline: 60

identities() { easel site show -o json | jq -er .metadata.uid && easel get cluster "$CLUSTER" -o json | jq -er .metadata.uid; }

easel version | contains 0.2.0
is_blessed box1 shop-os@1
before=$(identities)
boots=$(boots_of box1)

# The earlier release shows these pages, and begins the operation that today's ends.
add_update 2
open_clusters
press box1 u
see box1 'shop-os@2 Kubernetes'
answer box1 ""
confirm_plan Upgrade
see box1 "upgrade cluster $CLUSTER Running" 120
ends_as Succeeded

is_blessed box1 shop-os@2
equal "the reboots of box1" $(($(boots_of box1) - boots)) 1
equal "the release" "$(easel version)" "$("$EASEL" version)"
equal "the site and the cluster" "$(identities)" "$before"
data_survived
easel audit verify
see box1 'shop-os@2.*Secure Boot +on +Data +encrypted to the TPM +Address' 120

open_clusters
press box1 B
confirm_plan 'Back up'
see box1 "back up cluster $CLUSTER (Succeeded|Stopped)" "$STEP_LIMIT"
see box1 Succeeded 1
