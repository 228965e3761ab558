#!/bin/bash
# A site without a network and without hosts. A stick has brought it Kubernetes, the profile edge and the images of a shop.
# state: hosts
# deadline: 15
# needs: PROGRAMS/edge MIRROR/traefik.github.io
# files: Tests/Lab/build-edge.sh
# real: the projects' charts and manifests; their programs, built from source; conda-forge's Traefik, PostgreSQL and restic
# stand-ins: the images around those programs
. "$STEPS/edge.sh"

build() {
  edge_published "$LAB_INTERNET"
  easel content pull "$FIRST" --profile edge --image "$POSTGRES" --to "$WORK/stick"
  edge_withdrawn
  internet_cut
  easel site init --name lab
  easel site set --downloads forbid
  easel content add "$WORK/stick"
  mkdir "$TARGET"
  copies_go_to "$TARGET"
}
resume() {
  internet_off
  keep_engine
}
