#!/bin/bash
# The same rotation on three control planes is left alone too.
# state: 3+1
# deadline: 15

automation_on
key_rotated
