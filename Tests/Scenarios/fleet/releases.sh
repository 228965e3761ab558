#!/bin/bash
# One order upgrades Easel and the agents at three sites, one of them by stick. A release that cannot start is rolled back, and a power cut loses nothing.
# state: fleet
# deadline: 20
# stand-ins: this program with another number as the later release; a script as the release that cannot start

upgraded=".order == \"Applied\" and .health == \"Healthy\" and .easel == \"$LATER\""
at lab3 sh -c 'rm /usr/lib/easel/update && systemctl restart easel-engine'
stick_plugged_in
release_added
release_broken
serve content python3 -m http.server --bind "$LAB_GATEWAY" --directory "$CONTENT" 8088
echo "contentURL: http://$LAB_GATEWAY:8088" >>"$WORK/shops/fleet.yaml"
committed 'Add a release'
for host in lab1 lab2; do eventually 120 "a healthy $host" reports $host '.health == "Healthy"'; done
fleet rollout --easel "$LATER" --waves 1,100% --yes
eventually 180 "the rollback" reports lab1 '.order == "Failed"'
fleet status lab1 | contains 'no such table: hosts'
says 'failure budget' fleet sync
at lab1 easel version | not contains "$LATER"
at lab1 easel audit verify
at lab1 easel check cluster "$CLUSTER"
site_reports lab2 ".easel != \"$LATER\""

# The same order goes on with a good build.
release_added
committed 'Mend the release'
fleet sync
eventually 180 "the trial" at lab1 grep '"isInTrial":true' /var/lib/easel/releases/journal.json
power_cut lab1
power_on lab1
eventually 400 "the first wave" reports lab1 "$upgraded"
stick_plugged_in
eventually 300 "the upgrade behind NAT" reports lab2 "$upgraded"
eventually 300 "the upgrade by stick" says Applied at lab3 easel fleet status
stick_plugged_in
site_reports lab3 "$upgraded"
for host in "${SITES[@]}"; do
  at "$host" easel version | contains "$LATER"
  eventually 120 "the agent of $host" agent_is "$host" "$LATER"
  at "$host" easel audit verify
  at "$host" easel check cluster "$CLUSTER"
done

at lab2 systemctl restart easel-engine
fleet backup lab2 --yes
eventually 120 "an order to the new release" says 'alice \(fleet\) +back up' at lab2 easel audit list
