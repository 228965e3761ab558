#!/bin/bash
# The same happens to three control planes and a worker.
# state: 3+1
# deadline: 12

certificates_expired 3 1
