#!/bin/bash
# The repair of an outage waits while someone is logged in on the host, and a harmless loss waits for its hour.
# state: one-node
# deadline: 15

easel site set --repair drift --repair-after 60
on lab1 mv /etc/kubernetes/super-admin.conf /root/
on lab1 "touch /root/busy; mv $MANIFESTS/kube-apiserver.yaml /root/; timeout 900 sh -c 'while test -e /root/busy; do sleep 1; done'" &
noticed kube-apiserver.yaml
left_alone
diagnosed Missing lab1
diagnosis_has "(while) someone is logged in on lab1"
on lab1 rm /root/busy
repaired_unasked
diagnosed Missing super-admin.conf
diagnosis_has "the site (repairs this at .*) (in 5[0-9]m)"
repaired
