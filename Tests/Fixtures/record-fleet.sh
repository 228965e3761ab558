#!/bin/bash
# record-fleet.sh PROGRAM DIRECTORY: records a fleet with one build of Easel, from the root of the checkout.
set -euo pipefail
easel=$(realpath "$1") target=$(realpath "$2") examples=$PWD/examples
HOME=$(mktemp -d)
trap 'rm -rf "$HOME"' EXIT
cd "$HOME"

settle() { until "$easel" --state "$1" fleet sync | grep -q Applied; do sleep 1; done; }

git init -q --bare --template= -b main host.git
"$easel" fleet init shops --signer alice --remote "$HOME/host.git"
for name in lyon metz; do
  "$easel" --state $name site init --simulated 5
  "$easel" --state $name create cluster edge --workers 1 --version v1.32.2 --yes --wait
  fingerprint=$("$easel" --state $name fleet join "$HOME/host.git" --name $name | awk '/^Fingerprint/ {print $2}')
  "$easel" --fleet shops fleet accept $name --fingerprint "$fingerprint" --label region=south
done
cp -r "$examples/edge-stack" shops/profiles/
cat >shops/groups/all/all.yaml <<'END'
{apiVersion: easel.internal/v1, kind: Site, metadata: {name: any}, spec: {backupHours: 6, notify: ["http://127.0.0.1:1/hook/old-token"]}}
---
{apiVersion: easel.internal/v1, kind: Cluster, metadata: {name: web}, spec: {profile: {name: edge-stack, version: 1.0.0}, kubernetesVersion: v1.33.6}}
END
git -C shops add --all
git -C shops commit -q -m 'Add a cluster'
echo hunter2hunter2 | "$easel" --fleet shops fleet seal web --selector region=south --set-file password=-
settle lyon
settle metz
"$easel" --state metz scale cluster edge --workers 2 --yes --wait
"$easel" --state metz fleet sync
"$easel" --state metz fleet resolve --keep site --yes
"$easel" --fleet shops fleet rollout --version v1.33.6 --waves 1,100% --yes
for name in lyon metz; do
  until "$easel" --state $name engine status | grep -q 'no engine'; do sleep 1; done
done
rm -rf shops/.git/hooks shops/.git/logs
tar -czf "$target/fleet.tar.gz" host.git shops {lyon,metz}/{state.db*,seal.key,audit.key,audit.head}
