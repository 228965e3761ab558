#!/bin/bash
# One order upgrades all three sites in waves, and the stick carries only what its site lacks. The console shows the fleet and opens a site.
# state: fleet
# deadline: 20

applied=".order == \"Applied\" and .health == \"Healthy\" and .versions == [\"$SECOND\"]"
fleet rollout --version "${SECOND%.*}" --selector region=south --waves 1,10%,100% --yes
eventually 300 "the start of the first wave" reports lab1 '.order == "Applying"'
says 'wave 1 of 2 waits for lab1' fleet sync
eventually 900 "the first wave" reports lab1 "$applied"

fleet sync --stick "$WORK/stick"
ls "$WORK"/stick/*/content >"$WORK/carried"
test -s "$WORK/carried"
at lab3 cat /var/lib/easel/content/content.json | not grep -Ff "$WORK/carried"
stick_carried F
eventually 900 "the upgrade behind NAT" reports lab2 "$applied"
eventually 900 "the upgrade by stick" says Applied at lab3 easel fleet status
stick_carried F
equal "the content on the stick" "$(ls "$WORK"/stick/*/content)" ""
for host in "${SITES[@]}"; do
  runs "$host" "$SECOND"
  equal "the number of ordered operations" "$(ordered_operations "$host")" 1
  says 'alice \(fleet\) +upgrade' at "$host" easel audit list
done

open_console "$EASEL" --fleet "$WORK/shops"
for host in "${SITES[@]}"; do see "$host +Healthy +Applied +$SECOND"; done
answer ""
see Clusters
see "$CLUSTER"
screen send-keys Q
see 'fleet (shops)'
screen send-keys j Enter
see 'signed by (alice)'
