#!/bin/bash
# This build restores a backup that f52f45e took, repairs that cluster's DNS, and checks it with new agents.
# state: release-f52f45e
# deadline: 15

with_release f52f45e site_created
# It takes a backup only when one is due, so the cluster is made older. It has kept no etcdutl in the content.
sqlite3 -cmd '.timeout 30000' "$WORK/site/state.db" "update objects set body = json_set(body, '\$.status.initializedAt', '2020-01-01T00:00:00Z') where kind = 'Cluster'"
with_release f52f45e easel engine --until-idle
with_release f52f45e backed_up
write_data lost

internet_off
easel restore cluster "$CLUSTER" --yes --wait
members_are 1 1 "$FIRST"
data_is_kept
lacks_data lost

# f52f45e gave CoreDNS the hosts' empty resolv.conf.
diagnosed "DNSDown AgentOutdated"
repaired_by repair cluster "$CLUSTER"
checked_by_new_agents
