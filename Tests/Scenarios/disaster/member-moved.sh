#!/bin/bash
# One member gets another address, and then its first one again.
# state: 3+0
# deadline: 15
. "$STEPS/moving.sh"

for address in 10.79.0.28 10.79.0.21; do
  move lab1 $address
  diagnosed HostDown lab1
  easel host set lab1 --address $address --yes --wait
  node_address_is lab1 $address
  is_whole 3 0
done
