#!/bin/bash
# A drain's plan says what it deletes. A finalizer that stops it is named, and not an unrelated disruption budget.
# state: 3+1
# deadline: 10
. "$STEPS/advice.sh"

easel drain lab4 --dry-run | has "bare pods and emptyDir data are deleted"
change '.pools[0].rollout.drainTimeoutSeconds = 20'
kubectl create pdb other --selector app=other --min-available 1
kubectl run held --image "$(pause_image)" --overrides '{"spec":{"nodeName":"lab4"}}'
kubectl patch pod held -p '{"metadata":{"finalizers":["example.org/keep"]}}'
stops drain lab4
stop_reason | has "default/held is held by the finalizer example.org/keep"
stop_reason | lacks "[Dd]isruption|relax"
found OperationStopped example.org/keep
equal "the command" "$(finding OperationStopped .command)" "easel retry $OPERATION"
finding OperationStopped .advice | has "(easel abort) $OPERATION"
kubectl patch pod held --type merge -p '{"metadata":{"finalizers":null}}'
easel retry "$OPERATION" --yes --wait
easel uncordon lab4 --yes --wait
healthy
