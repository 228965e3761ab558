#!/bin/bash
# All tests of fleets, with 20 seeds of exchanges that are lost, repeated, reordered and cut short.
# deadline: 60
# real: git
# stand-ins: simulated hosts

EASEL_SEEDS=${SEEDS:-20} EASEL_SEED=${SEED:-1} python3 -m unittest discover --buffer --start-directory "$LAB_CHECKOUT/Tests/Fleet"
