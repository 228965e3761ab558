#!/bin/bash
# The control planes lab1 to lab3, and the worker lab4, whose pool has a label and a taint. The site has no network.
# state: free-hosts
# deadline: 15

build() {
  internet_off
  four_nodes_created
  kubectl create secret generic mine --from-literal a=b
}
resume() {
  internet_off
  cluster_resumed
}
