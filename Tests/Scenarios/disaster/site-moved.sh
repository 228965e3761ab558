#!/bin/bash
# All members get other addresses at once, under kills, and return one after another.
# state: 3+1
# deadline: 20
. "$STEPS/moving.sh"

addresses=()
for host in "${LAB_HOSTS[@]}"; do
  move "$host" "10.79.0.2$((${host#lab} + 4))"
  addresses+=(--address "$(lab_address "$host")")
done
diagnosed HostDown
under_kills host set "${LAB_HOSTS[@]}" "${addresses[@]}"
is_whole 3 1

for host in "${LAB_HOSTS[@]}"; do move "$host" "10.79.0.2${host#lab}"; done
for host in "${LAB_HOSTS[@]}"; do easel host set "$host" --address "$(lab_address "$host")" --yes --wait; done
is_whole 3 1
