#!/bin/bash
# A key for Secrets that was rotated by hand is left alone, and no repair removes it. A backup whose keys lack it is refused.
# state: one-node
# deadline: 15

automation_on
key_rotated

on lab1 "cp \$(grep -L key2 /var/lib/easel-baseline/history$KEYS.* | tail -n 1) $KEYS"
diagnosed Mismatch "lacks an encryption key"
stopped "lacks the key key2" backup cluster "$CLUSTER"
stopped "lacks the key key2" accept changes "$CLUSTER"
easel repair cluster "$CLUSTER" --item encryption.yaml --force --yes --wait
easel backup cluster "$CLUSTER" --wait
easel backup verify
healthy
