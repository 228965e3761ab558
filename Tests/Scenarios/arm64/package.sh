#!/bin/bash
# The package for arm64 installs on an emulated Debian, and plays the tutorial.
# state: hosts
# deadline: 30
# files: packaging docs/start/tutorial.md
# real: an emulated Debian 13 for arm64, with its own kernel and pages of 16 KiB; dpkg
# stand-ins: simulated hosts, in the tutorial
. "$STEPS/arm64.sh"

create_arm64_host
arm64_start box1
on box1 'cat >easel.deb && dpkg -i easel.deb' <"$(echo "$BUILT"/easel_*_arm64.deb)"
play_tutorial box1
