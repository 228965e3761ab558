#!/bin/bash
# Each object, label and taint is damaged, named and repaired.
# state: sweep
# deadline: 20

swept damage ^api
is_whole 3 1
