#!/bin/bash
# The 86 tests of `sig-api-machinery` that can run side by side.
# state: conformance
# deadline: 20

conforms 86 6 '\[sig-api-machinery\]' '\[Serial\]'
