#!/bin/bash
# Each item that a create leaves on the hosts is deleted, named within a minute, and repaired.
# state: sweep
# deadline: 20

swept delete ^lab
is_whole 3 1
