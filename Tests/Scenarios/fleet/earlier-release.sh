#!/bin/bash
# A fleet of release 383e6d72 keeps working with a new headquarters, and with new sites beside its own.
# deadline: 30
# real: git; the programs of that release
# stand-ins: simulated hosts
# files: Tests/Fleet/harness.py
. "$STEPS/releases.sh"

build_release 383e6d72
EARLIER=$LAB_CACHE/release-383e6d72/easel python3 -B "$LAB_CHECKOUT/Tests/Fleet/test_earlier_release.py"
