#!/bin/bash
# An upgrade stops at a site behind NAT. Headquarters sees why, and retries it by an order.
# state: fleet
# deadline: 20

# kubeadm needs a folder there.
at lab2 sh -c 'rm -rf /etc/kubernetes/tmp && touch /etc/kubernetes/tmp'
fleet set lab2 --label trial=yes
eventually 120 "a healthy site" reports lab2 '.health == "Healthy" and .order == "Applied"'
fleet rollout --version "${SECOND%.*}" --selector trial=yes --yes
eventually 600 "the stop" reports lab2 'any(.causes[]; . == "OperationStopped")'
fleet status lab2 | contains /etc/kubernetes/tmp
says 'failed: (lab2)' fleet sync

at lab2 rm /etc/kubernetes/tmp
fleet retry lab2 --yes
eventually 600 "the upgrade" reports lab2 ".order == \"Applied\" and .health == \"Healthy\" and .versions == [\"$SECOND\"]"
runs lab2 "$SECOND"
equal "the number of retries" "$(at lab2 easel audit list | grep -cE 'alice \(fleet\) +retry')" 1
