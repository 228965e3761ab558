#!/bin/bash
# The same renewal works on three control planes. A backup from one with a wrong key is refused.
# state: 3+1
# deadline: 20

automation_on
keys_renewed

easel backup verify | has "decrypted with its own keys"
on lab1 cp "$KEYS" /root/keys
edit_on lab1 "$KEYS" "s|[A-Za-z0-9+/]\{43\}=|$(head -c 32 /dev/zero | base64)|"
stopped "do not decrypt" backup cluster "$CLUSTER" --from "$(machine_on lab1)"
on lab1 cp /root/keys "$KEYS"
healthy
