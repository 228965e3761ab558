#!/bin/bash
# Hosts that no site knows, with the programs of the release f52f45e in the lab's cache.
# state: release-324f2b8
# deadline: 90
# load: all
# real: the release f52f45e, built from its commit
. "$STEPS/releases.sh"

build() { build_release f52f45e; }
