# stack.sh: a whole stack from one profile, examples/edge-stack; sourced.
# shellcheck shell=bash
STACK=$WORK/stack

# Each with its version and phase.
add_ons() { easel get addons --cluster "$CLUSTER" -o json | jq -r '[.items[] | "\(.metadata.name) \(.status.version) \(.status.phase)"] | join(", ")'; }

# The example, with a layer that connects the pods instead of the built-in network.
stack_with_network() {
  local version
  cp -r "$LAB_CHECKOUT/examples/edge-stack" "$STACK" || return 1
  for version in 1.0.0 1.1.0; do
    cp "$LAB_DIR/pod-network.yaml" "$STACK/$version/" &&
      sed -i 's/^    - name: local-volumes$/    - {name: pods, kind: network, version: 1.0.0, namespace: kube-system, manifests: [pod-network.yaml]}\n&/' \
        "$STACK/$version/profile.yaml" || return 1
  done
}
# The operation fetches Kubernetes if the site lacks it, in the newest patch that is published.
stack_created() {
  stack_with_network && easel content pull --profile "$STACK" && easel apply -f "$STACK" &&
    easel create cluster "$CLUSTER" --profile edge-stack@1.0.0 --control-plane 1 --workers 1 --version "${SECOND%.*}" --yes --wait &&
    members_are 1 1 "$SECOND" &&
    equal "the add-ons" "$(add_ons)" "pods 1.0.0 Healthy, local-volumes 1.0.0 Healthy, web 1.0.0 Healthy, sensors 1.0.0 Healthy, journal 1.0.0 Healthy"
}
