#!/bin/bash
# The 45 tests of `sig-network` that can run side by side.
# state: conformance
# deadline: 20

conforms 45 4 '\[sig-network\]' '\[Serial\]'
