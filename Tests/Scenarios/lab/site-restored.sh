#!/bin/bash
# A restored site drains again, and one from before the cluster adopts it. All certificates are then renewed.
# state: air-gap
# deadline: 15

drained_after_restore "$FIRST"

restore_site empty
easel adopt cluster "$CLUSTER" --via "$(control_plane_hosts)" --yes --wait
members_are 1 1 "$FIRST"

certificates() {
  find "$LAB_STATE"/hosts/*/{root"$PKI",kubelet/pki} -regextype egrep -regex '.*/(apiserver|server|kubelet)\.crt' -exec sha256sum {} + 2>/dev/null | sort || true
}
before=$(certificates)
equal "the number of certificates" "$(wc -l <<<"$before")" 4
easel renew certificates "$CLUSTER" --yes --wait
equal "the certificates that are still the old ones" "$(comm -12 <(echo "$before") <(certificates))" ""
save_kubeconfig
pod_runs "$FIRST"
