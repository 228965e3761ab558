# conformance.sh: Kubernetes' own tests, on one control plane and two workers; sourced. The README lists what PROGRAMS/conformance has.
# shellcheck shell=bash
export EASEL_LAB_COREDNS=$PROGRAMS/conformance/coredns
# shellcheck source=diagnosis.sh
. "$STEPS/diagnosis.sh"
TEST_REGISTRY=$LAB_GATEWAY:5001

serve_test_images() {
  cat >"$WORK/registry.yml" <<END
version: 0.1
log: {level: error, accesslog: {disabled: true}}
storage: {filesystem: {rootdirectory: $PROGRAMS/conformance/registry}, maintenance: {readonly: {enabled: true}}}
http: {addr: "$TEST_REGISTRY"}
END
  serve registry "$LAB_MIRROR/bin/docker-registry" serve "$WORK/registry.yml"
}
# Apart from where its pods pull images, it has the default settings.
conformance_cluster_created() {
  easel host add lab1 lab2 lab3 lab4 --ssh-config "$LAB_SSH_CONFIG" --yes --wait &&
    easel create cluster "$CLUSTER" --control-plane-hosts lab1 --workers 2 --worker-hosts lab2,lab3 --version "$SECOND" \
      --registry-mirror "registry.k8s.io=http://$TEST_REGISTRY" --yes --wait && save_kubeconfig && healthy
}

# conforms COUNT PROCESSES FOCUS [SKIP]: that many tests of the conformance suite pass at their first try. The site has started nothing meanwhile.
conforms() {
  local report=$WORK/conformance.json operations
  operations=$(easel get operations -o name)
  in_lab env KUBECONFIG="$WORK/kubeconfig" "$PROGRAMS/conformance/ginkgo" --no-color --silence-skips --procs "$2" --timeout 1h \
    --label-filter Conformance --focus "$3" ${4:+--skip "$4"} --output-dir "$WORK" --json-report conformance.json \
    "$PROGRAMS/conformance/e2e.test" -- --provider skeleton --kubectl-path "${KUBECTL/$FIRST/$SECOND}" --disable-log-dump &&
    equal "the number of passed tests" "$(jq '[.[].SpecReports[] | select(.LeafNodeType == "It" and .State == "passed")] | length' "$report")" "$1" &&
    equal "the site's operations" "$(easel get operations -o name)" "$operations" && healthy
}
