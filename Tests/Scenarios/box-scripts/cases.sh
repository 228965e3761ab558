#!/bin/bash
# The scripts that unlock a box, find its sticks and install it seal and unseal real keys. There is no device mapper and no firmware.
# deadline: 20
# files: Tests/Lab/box-sandbox.sh Tests/Lab/box-scripts-cases.sh
# real: Debian 13's systemd and cryptsetup on loop devices
# stand-ins: a software TPM; files for the disks' buses and serial numbers

"$LAB_DIR/box-scripts-test.sh"
