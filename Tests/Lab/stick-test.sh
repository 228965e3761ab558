#!/bin/bash
# stick-test.sh: a chart reaches a site without a network by stick, and its pods run. Only the chart names their image.
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"

# shellcheck disable=SC2119
hosts_added() { easel site init --name lab && add_hosts && easel site set --downloads forbid; }

# write_profile NAME VERSION GREETING IMAGE
write_profile() {
  local folder=$WORK/profiles/$2
  mkdir -p "$folder" && cp -r "$LAB_CHECKOUT/examples/edge-stack/1.0.0/web" "$folder/" || return 1
  printf 'greeting: %s\nimage: %s\n' "$3" "$4" >"$folder/values.yaml"
  cat >"$folder/profile.yaml" <<END
apiVersion: easel.internal/v1
kind: Profile
metadata: {name: $1}
spec:
  version: $2
  layers: [{name: web, kind: addon, version: $2, namespace: edge, chart: web, values: values.yaml}]
END
}

# The first version names its image as Cilium's chart does: by its tag and the digest of its index.
carried() {
  local name=e2e-test-images/busybox tag=1.29-4 digest
  digest=$(<"$LAB_MIRROR/registry/docker/registry/v2/repositories/$name/_manifests/tags/$tag/current/link")
  write_profile page 1.0.0 first "registry.k8s.io/$name:$tag@$digest" &&
    write_profile page 1.1.0 second "registry.k8s.io/$name:$tag" && internet_on || return 1
  easel content pull "$SECOND" --profile "$WORK/profiles" --to "$WORK/stick" && internet_off || return 1
  ! in_lab curl -s --max-time 2 "http://$LAB_INTERNET" || { fail "there still is a network"; return 1; }
  easel content add "$WORK/stick" && easel apply -f "$WORK/profiles"
}

page_says() { [[ $(kubectl -n edge exec deployment/web -- wget -qO- http://web.edge) == *"$1"* ]]; }

created() {
  easel create cluster "$CLUSTER" --addon-profile page@1.0.0 --control-plane 1 --workers 1 --version "$SECOND" --yes --wait &&
    members_are 1 1 "$SECOND" && eventually 60 "the page" page_says first
}

rolled_out() { easel rollout profile page --yes --wait && eventually 120 "the new page" page_says second; }

removed() {
  easel upgrade cluster "$CLUSTER" --remove-addon-profile page --yes --wait &&
    equal "what is left" "$(kubectl -n edge get deployments -o name)" ""
}

begin_scenario
phase "hosts added, downloads forbidden" hosts_added
phase "a chart carried by stick" carried
phase "its pods run without a network" created
phase "its next version rolled out" rolled_out
phase "its profile removed" removed
phase "cluster deleted" easel delete cluster "$CLUSTER" --yes --wait
end_scenario
