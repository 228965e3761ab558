#!/bin/bash
# The lab's hosts have their own identities, reboot, cannot be reached from outside, are saved and restored, and leave nothing behind.
# deadline: 10
# files: Tests/Lab
# real: the lab's hosts

"$LAB_DIR/lab-selftest.sh"
