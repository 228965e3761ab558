#!/bin/bash
# The 89 tests of `sig-storage` that can run side by side.
# state: conformance
# deadline: 20

conforms 89 4 '\[sig-storage\]' '\[Serial\]'
