#!/bin/bash
# The certificates of a control plane and of both kubelets expire while the hosts are off. They are renewed under kills, and the cluster can
# then grow.
# state: 1+1
# deadline: 12

certificates_expired 1 1
scaled 3 1
