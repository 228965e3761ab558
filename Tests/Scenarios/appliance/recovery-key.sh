#!/bin/bash
# With other firmware, a box needs its recovery key once. The next boot needs nobody, although the installer is still plugged in.
# state: box-cluster
# deadline: 60

touch "$WORK/box1/plain"
restart box1
see box1 'Recovery key:' "$BOOT_LIMIT"
answer box1 wrong
see box1 'not the key'
answer box1 "$(<"$WORK/recovery-key")"
see box1 'encrypted to the TPM again.*Enter log in' "$BOOT_LIMIT"
vm_power_cut box1
vm_start box1 "$WORK/out-1/shop-os-1.raw"
see box1 'already installed' "$BOOT_LIMIT"
see box1 'Enter log in' "$BOOT_LIMIT"
data_survived
