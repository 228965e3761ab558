#!/bin/bash
# A box falls back from an image that does not boot, and an abort leaves its cluster as it was.
# state: box-cluster
# deadline: 60

forge_update 3 "kernelOptions: [rdinit=/missing]"
rolled_out 3
stops_with 'fell back from shop-os@3.*did not finish booting'
see box1 'fell back from version 3'
