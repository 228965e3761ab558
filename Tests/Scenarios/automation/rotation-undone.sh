#!/bin/bash
# An encryption that was turned off, a rotation that was half undone and a Secret that no key decrypts are named before a restart fails.
# state: one-node
# deadline: 15

automation_on
on lab1 cp "$KEYS" /root/before
edit_on lab1 "$KEYS" '/identity/d; s/^  providers:/&\n  - identity: {}/'
refused "no longer encrypts" accept changes "$CLUSTER"
on lab1 cp /root/before "$KEYS"
rotate_key undone
diagnosed Mismatch
would_not_start WouldNotStart secretbox/undone "cp $KEYS /root/after && cp /root/before $KEYS"
on lab1 cp /root/after "$KEYS"
easel accept changes "$CLUSTER" --yes --wait
restart_api_server lab1
healthy

etcd_on lab1 put /registry/secrets/default/old k8s:enc:aescbc:v1:old:0123456789abcdef0123456789abcdef
noticed "Secret default/old"
diagnosed WouldNotStart default/old
phase_is Failed
refused default/old renew keys "$CLUSTER"
etcd_on lab1 del /registry/secrets/default/old
healthy
