#!/bin/bash
# Each item of the hosts is damaged, named and repaired.
# state: sweep
# deadline: 20

swept damage ^lab
is_whole 3 1
