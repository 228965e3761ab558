#!/bin/bash
# The package installs on an empty Debian 12 and 13, and the archive runs where there is only a shell. A cluster's life is played in each.
# Both have the whole manual and the list of their libraries.
# deadline: 15
# files: packaging
# real: dpkg and Debian's roots
# stand-ins: simulated hosts

"$LAB_DIR/package-test.sh"
