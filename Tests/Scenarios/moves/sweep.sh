#!/bin/bash
# A move of a cluster is killed at every step, with every behaviour that a provider may have. These are Swift tests, which use the debug
# build's libraries.
# deadline: 60
# needs: EASEL_TEST_CRDS
# files: Tests/ManagementTests
# real: two API servers with Debian's etcd; Helm and kubectl
# stand-ins: Cluster API's controllers

make -C "$LAB_CHECKOUT" move-sweep-tests
