#!/bin/bash
# Encryption is turned on later. No snapshot keeps a plain Secret, all control planes have the same key, and it cannot be turned off.
# state: unencrypted
# deadline: 15

change '.settings.encryptSecrets = true'
equal "the stored Secret" "$(stored_as lab3 early)" encrypted
secret_is_readable early
for host in lab1 lab2 lab3; do
  etcd_on $host snapshot save /root/etcd.db
  exits 1 on $host grep -qa open-sesame /root/etcd.db
  cmp "$(host_root lab1)$KEYS" "$(host_root $host)$KEYS"
done
not change '.settings.encryptSecrets = false'
