#!/bin/bash
# Three control planes are updated one after another.
# state: three-boxes
# deadline: 60

forge_update 7
rolled_out 7
ends_as Succeeded
for box in box1 box2 box6; do is_blessed $box shop-os@7; done
eventually "$BOOT_LIMIT" "three control planes being Ready" has_three_control_planes
data_survived
