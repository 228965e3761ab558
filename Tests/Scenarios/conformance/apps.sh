#!/bin/bash
# The 52 tests of `sig-apps` that can run side by side.
# state: conformance
# deadline: 20

conforms 52 6 '\[sig-apps\]' '\[Serial\]'
