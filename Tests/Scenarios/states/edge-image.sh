#!/bin/bash
# A disk image that has the profile edge and the images of a shop.
# state: no-boxes
# deadline: 60
# needs: PROGRAMS/edge MIRROR/traefik.github.io
# files: Tests/Lab/build-edge.sh
# real: the projects' charts and manifests; their programs, built from source; conda-forge's Traefik, PostgreSQL and restic
# stand-ins: the images around those programs
. "$STEPS/edge-box.sh"

build() {
  edge_published "$LAB_INTERNET"
  in_lab "$EASEL" content pull "$FIRST" --profile edge --image "$POSTGRES" --to "$WORK/$FIRST"
  edge_withdrawn
  define 1 "$FIRST"
  forge 1 --disk --no-installer | lacks 'lacks the profile'
  rm -r "${WORK:?}/$FIRST"
}
