#!/bin/bash
# The 89 tests of `sig-node` that can run side by side.
# state: conformance
# deadline: 20

conforms 89 6 '\[sig-node\]' '\[Serial\]'
