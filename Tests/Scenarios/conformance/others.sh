#!/bin/bash
# The 34 tests of the other groups that can run side by side.
# state: conformance
# deadline: 20

conforms 34 4 . '\[Serial\]|\[sig-(network|api-machinery|apps|node|storage)\]'
