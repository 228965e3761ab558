#!/bin/bash
# The check of an image finds a broken kubelet, and a box that gets it anyway falls back and shows the kubelet's words.
# state: box-cluster
# deadline: 60

install -D /dev/stdin "$WORK/shop-os/files/usr/bin/kubelet" <<<$'#!/bin/sh\necho "this kubelet is broken" >&2\nexit 1'
forge_update 4 "healthTimeout: 30"
not "$EASEL" appliance check "$WORK/out-4" --cache "$FORGE_CACHE"
rolled_out 4
ends_as Stopped
easel logs "$(last_operation .metadata.name)" | contains 'this kubelet is broken'
stops_with 'fell back from shop-os@4.*Ready'
