#!/bin/bash
# A cluster of 3 + 1 with packages, its own pod network, an audit policy and patches is watched, and forgotten without a difference.
# An endpoint that a node no longer reaches, or at which another server responds, is a finding.
# state: kubeadm-packaged
# deadline: 10

record_contents
watched
healthy
easel backup cluster "$CLUSTER" --wait
easel check cluster "$CLUSTER"
on lab4 "cp /etc/hosts /run/hosts && sed 's/.* $ENDPOINT/127.0.0.1 $ENDPOINT/' /run/hosts >/etc/hosts"
diagnosed EndpointDown "the endpoint $ENDPOINT:6443 does not respond"
condition_is Ready False
on lab4 "cat /run/hosts >/etc/hosts"
healthy
on lab4 "cp /etc/kubernetes/kubelet.conf /run && sed s/:6443/:10250/ /run/kubelet.conf >/etc/kubernetes/kubelet.conf"
diagnosed EndpointDown "the endpoint $ENDPOINT:10250 does not respond"
on lab4 "cat /run/kubelet.conf >/etc/kubernetes/kubelet.conf"
forgotten_without_difference
