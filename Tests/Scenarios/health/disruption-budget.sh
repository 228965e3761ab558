#!/bin/bash
# Easel ends a cordon of kubectl's. A disruption budget stops a reboot, which then refuses other changes by its name.
# state: 3+1
# deadline: 8

kubectl cordon lab4
easel uncordon lab4 --yes --wait
cordon_is lab4 false

kubectl create deployment web --image "$(pause_image)"
kubectl rollout status deployment/web --timeout 2m
kubectl create pdb web --selector app=web --min-available 1
change '.pools[0].rollout.drainTimeoutSeconds = 20'
start_operation host reboot lab4
not easel backup cluster "$CLUSTER" 2>&1 | has "^error: .*$OPERATION"
not easel scale cluster "$CLUSTER" --workers 0 --yes 2>&1 | has "^error: .*$OPERATION"
diagnosed OperationStopped
diagnosis_has default/web
diagnosis_has "(easel abort) $OPERATION"
easel abort "$OPERATION" --yes --wait
kubectl delete pdb,deployment web
cordon_is lab4 false
healthy
