#!/bin/bash
# Version 1 of an image, with its installer, which the release f395692d has built, and version 2, which today's has built with the same keys.
# state: no-boxes
# deadline: 120
# real: the release f395692d, built from its commit
. "$STEPS/releases.sh"

# Each release downloads Kubernetes itself, and has its own tools.
earlier() { FORGE_CACHE=$LAB_CACHE/forge-f395692d as_release f395692d "$@"; }
pulled() { in_lab "$EASEL" content pull "$FIRST" --to "$WORK/$FIRST"; }

build() {
  build_release f395692d
  earlier pulled
  earlier define 1 "$FIRST" "packages: []"
  earlier forge 1
  rm -r "${WORK:?}/$FIRST"
  define 2 "$FIRST"
  forge 2 --no-installer
}
