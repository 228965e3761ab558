#!/bin/bash
# Three control planes were updated one after another. They keep their new image and their data when all have lost their power.
# state: three-boxes-updated
# deadline: 60

eventually "$BOOT_LIMIT" "all boxes running the new image" all_are_updated
eventually "$BOOT_LIMIT" "a write" kubectl label --overwrite configmap proof written=yes
