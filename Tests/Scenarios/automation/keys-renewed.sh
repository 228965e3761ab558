#!/bin/bash
# `easel renew keys` survives kills and leaves only the new key in etcd, and a backup from before still restores.
# state: one-node
# deadline: 15

automation_on
keys_renewed
