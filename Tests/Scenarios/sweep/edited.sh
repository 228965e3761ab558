#!/bin/bash
# Each item gets a valid edit while the automation has other work, and none is undone.
# state: sweep
# deadline: 20

edits_kept
is_whole 3 1
