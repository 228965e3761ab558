#!/bin/bash
# A chart reaches a site without a network by stick, and its pods run. Only the chart names their image, once by digest and once by tag.
# state: hosts
# deadline: 12
# real: Helm

# write_profile VERSION GREETING IMAGE
write_profile() {
  local folder=$WORK/profiles/$1
  mkdir -p "$folder"
  cp -r "$LAB_CHECKOUT/examples/edge-stack/1.0.0/web" "$folder/"
  printf 'greeting: %s\nimage: %s\n' "$2" "$3" >"$folder/values.yaml"
  cat >"$folder/profile.yaml" <<END
apiVersion: easel.internal/v1
kind: Profile
metadata: {name: page}
spec:
  version: $1
  layers: [{name: web, kind: addon, version: $1, namespace: edge, chart: web, values: values.yaml}]
END
}
page_says() { kubectl -n edge exec deployment/web -- wget -qO- http://web.edge | contains "$1"; }

easel site init --name lab
add_hosts
easel site set --downloads forbid

# The first version names its image as Cilium's chart does: by its tag and the digest of its index.
digest=$(<"$LAB_MIRROR/registry/docker/registry/v2/repositories/e2e-test-images/busybox/_manifests/tags/${BUSYBOX#*:}/current/link")
write_profile 1.0.0 first "$BUSYBOX@$digest"
write_profile 1.1.0 second "$BUSYBOX"
easel content pull "$SECOND" --profile "$WORK/profiles" --to "$WORK/stick"
internet_cut
easel content add "$WORK/stick"
easel apply -f "$WORK/profiles"

easel create cluster "$CLUSTER" --addon-profile page@1.0.0 --control-plane 1 --workers 1 --version "$SECOND" --yes --wait
members_are 1 1 "$SECOND"
eventually 60 "the page" page_says first
easel rollout profile page --yes --wait
eventually 120 "the new page" page_says second
easel upgrade cluster "$CLUSTER" --remove-addon-profile page --yes --wait
equal "what is left" "$(kubectl -n edge get deployments -o name)" ""
easel delete cluster "$CLUSTER" --yes --wait
