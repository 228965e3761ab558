#!/bin/bash
# The page "Your first cluster" is followed as it is written, with the Debian package on minimal hosts: a served page, an upgrade, an alert
# and a restore.
# state: minimal
# deadline: 20
# load: all
# needs: PROGRAMS/edge MIRROR/traefik.github.io
# files: packaging docs/start/first-cluster.md Tests/Lab/build-edge.sh
# real: the package; the projects' charts and manifests; their programs, built from source; conda-forge's Traefik and restic
# stand-ins: the images around those programs
. "$STEPS/first-cluster.sh"

newcomer_prepared
on lab1 'apt-get -qqy install ./easel_*.deb curl >/dev/null && easel doctor'

as_written 'easel host add n1 n2 n3 --site-key --install-packages --wait' --yes
as_written 'systemctl enable --now easel-engine'
as_written 'easel create cluster shop --profile edge --control-plane 3 --version v1.35 --wait' --yes
as_written 'easel check cluster shop' | has "the ingress serves a new page"

as_written 'scp n1:/usr/local/bin/kubectl /usr/local/bin/'
as_written 'easel kubeconfig shop --file shop.kubeconfig'
equal "the Ready nodes" "$(as_written 'kubectl get nodes' | awk '$2 == "Ready" { print $1 }' | xargs)" "n1 n2 n3"

awk '/^```/ { inside = /yaml/; next } inside' "$FIRST_CLUSTER" | on lab1 'cat >page.yaml'
as_written 'kubectl create namespace web'
as_written 'kubectl -n web apply -f page.yaml'
as_written 'kubectl -n web rollout status deployment/page'
as_written "kubectl -n web exec deployment/page -- sh -c 'echo Open today >/data/index.html'"
eventually 30 "the page" page_reads "Open today"

exits 3 on lab1 'easel upgrade cluster shop --version v1.30 --dry-run' | has "cannot be downgraded"
as_written 'easel upgrade cluster shop --version v1.36 --wait' --yes
as_written 'easel get clusters' | contains "Running  $SECOND"
eventually 60 "the page after the upgrade" page_reads "Open today"

as_written 'ssh n2 systemctl stop kubelet'
eventually 90 "the alert" alerts_are KubeletStopped
as_written 'journalctl -t easel' | contains KubeletStopped
as_written 'easel diagnose shop' | has "does not run on n2"
as_written 'easel repair cluster shop --wait' --yes

as_written 'mkdir /srv/easel-copies'
as_written 'easel site set --backup-to /srv/easel-copies' | has "The recovery key is"
as_written 'easel backup cluster shop --wait'
equal "the service's PrivateTmp" "$(on lab1 systemctl show --value -p PrivateTmp easel-engine)" no
as_written 'easel get volumes' | contains shop/web/page

as_written "kubectl -n web exec deployment/page -- sh -c 'echo Closed >/data/index.html'"
as_written 'kubectl -n web delete ingress page'
not page_reads "Open today"
as_written 'easel restore cluster shop --wait' --yes
eventually 180 "the restored page" page_reads "Open today"
eventually 180 "the end of the alerts" alerts_are
