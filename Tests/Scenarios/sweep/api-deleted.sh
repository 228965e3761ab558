#!/bin/bash
# Each object, label and taint that a create leaves is deleted, named and repaired.
# state: sweep
# deadline: 20

swept delete ^api
is_whole 3 1
