#!/bin/bash
# Hosts that no site knows, with the programs of the release 324f2b8 in the lab's cache.
# state: hosts
# deadline: 90
# load: all
# real: the release 324f2b8, built from its commit
. "$STEPS/releases.sh"

build() { build_release 324f2b8; }
