#!/bin/bash
# Accounts in each environment are added and checked, and offer the choices for a new cluster.
# deadline: 20
# files: Tests/Lab/stand-ins/clouds.py Tests/Lab/vcenter.go
# real: OpenStack's Keystone
# stand-ins: moto for AWS; govmomi's vCenter simulator; our own for the other APIs

"$LAB_DIR/account-test.sh" "$EASEL"
