#!/bin/bash
# The same holds when only one of three control planes was upgraded by hand.
# state: 3+1
# deadline: 20

automation_on
upgraded_by_hand
