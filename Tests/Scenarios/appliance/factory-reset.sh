#!/bin/bash
# A cluster on two boxes is deleted, and the site gives the second box a factory reset.
# state: two-boxes
# deadline: 60

easel delete cluster "$CLUSTER" --yes --wait
easel host reset box2 --factory --yes --wait
see box2 'none yet.*Enter set up this box' "$BOOT_LIMIT"
