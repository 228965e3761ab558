#!/bin/bash
# The 11 serial tests of scheduling and taints.
# state: conformance
# deadline: 20

conforms 11 1 '\[sig-(scheduling|node)\].*\[Serial\]'
