#!/bin/bash
# The 45 tests of `sig-network` over VXLAN.
# state: conformance-vxlan
# deadline: 20

conforms 45 4 '\[sig-network\]'
