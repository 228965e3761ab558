#!/bin/bash
# Hosts that no site knows, with the programs of the release 383e6d72 in the lab's cache.
# state: hosts
# deadline: 90
# load: all
# real: the release 383e6d72, built from its commit
. "$STEPS/releases.sh"

build() { build_release 383e6d72; }
