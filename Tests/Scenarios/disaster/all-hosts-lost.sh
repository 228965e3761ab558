#!/bin/bash
# etcdutl reads an exported backup, and a damaged one is refused. A free host takes the place of all three, and restores a backup in the form
# of f52f45e.
# state: 3+0
# deadline: 20

easel backup cluster "$CLUSTER" --wait
easel backup export "$(newest_backup)" --to "$WORK/export"
install "$(find "$WORK/site/content/bin" -name 'etcdutl*' -print -quit)" "$WORK/export/etcdutl"
"$WORK/export/etcdutl" snapshot restore "$WORK/export/etcd.db" --data-dir "$WORK/export/data"
tar -xOf "$WORK/export/pki.tar" pki/ca.crt | cmp - "$(host_root lab1)$PKI/ca.crt"

printf damage | dd of="$WORK/site/backups/$(newest_backup)/etcd.db.sealed" bs=1 seek=100000 conv=notrunc status=none
refused 'is damaged' restore cluster "$CLUSTER" --from "$(newest_backup)"
is_whole 3 0

easel backup cluster "$CLUSTER" --wait
power_cut lab1 lab2 lab3
diagnosed HostDown
condition_is EtcdQuorum Unknown
advised restore cluster "$CLUSTER"
under_kills restore cluster "$CLUSTER"
returned lab1 lab2 lab3
is_whole 1 0
scaled 1 1

# As f52f45e has left a site: its backups record neither UID nor version, and its content has no etcdutl. The backup is from before
# the members changed.
index=$WORK/site/content/content.json
kill_easel engine
sqlite3 -cmd '.timeout 30000' "$WORK/site/state.db" "update objects set body = json_remove(body, '\$.spec.clusterUID', '\$.spec.kubernetesVersion') where kind = 'Backup'"
mv "$index" "$WORK/content.json"
jq '(.items[] | select(.name == "etcdutl") | .name) = "unused"' "$WORK/content.json" >"$index"
easel restore cluster "$CLUSTER" --from "$(newest_backup)" --yes --wait
mv "$WORK/content.json" "$index"
equal "the number of nodes" "$(kubectl get nodes -o name | wc -l)" 2
equal "the nodes that are marked as control planes" "$(kubectl get nodes -l node-role.kubernetes.io/control-plane -o name)" node/lab4
is_whole 1 1
