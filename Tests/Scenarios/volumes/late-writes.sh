#!/bin/bash
# Someone lets the pods return to a machine whose volumes are being moved. The move stops, and after its abort no row is missing.
# state: volumes
# deadline: 15

has_stopped() { [[ $(operation_phase "$OPERATION") == Stopped ]]; }

start_operation replace machine "$(machine_on lab2)" --with lab3
on lab3 'timeout 400 sh -c "until pkill -STOP -f \"^restic.* restore \"; do sleep 0.02; done"'
kubectl uncordon lab2
eventually 120 "the pod on the old node" is_writing
rows=$(inside ledger 'wc -l </data/rows')
restic_continues lab3
eventually 300 "the stop" has_stopped
says 'still uses the volume' easel describe operation "$OPERATION"
easel abort "$OPERATION" --yes --wait
eventually 120 "the workload" is_writing
runs_on ledger lab2
(($(inside ledger 'wc -l </data/rows') > rows))
