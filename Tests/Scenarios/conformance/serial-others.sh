#!/bin/bash
# The other 18 serial tests.
# state: conformance
# deadline: 20

conforms 18 1 '\[Serial\]' '\[sig-(scheduling|node)\]'
