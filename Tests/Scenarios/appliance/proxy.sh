#!/bin/bash
# A box gets a proxy from its menu, and its containerd uses it.
# state: box
# deadline: 30
# groups: short-boxes
# stand-ins: a listener for the proxy

serve proxy socat -u "TCP-LISTEN:3128,bind=$LAB_GATEWAY,reuseaddr,readbytes=40" "CREATE:$WORK/proxy"
log_in box1
press box1 n
see box1 Interface
answer box1 "" "" "" "" "" "" "" "" "http://$LAB_GATEWAY:3128"
see box1 'Enter menu' 180
not on box1 kubeadm config images pull --image-repository registry.example --kubernetes-version "$FIRST"
contains 'CONNECT registry.example:443' <"$WORK/proxy"
