#!/bin/bash
# Hosts that no site knows, with the programs of the release f395692d in the lab's cache.
# state: hosts
# deadline: 90
# load: all
# real: the release f395692d, built from its commit
. "$STEPS/releases.sh"

build() { build_release f395692d; }
