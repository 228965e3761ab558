internal import EaselHostPlan
internal import EaselModel
internal import FoundationEssentials

/// Changes in Kubernetes itself, from a control-plane host: nodes, pods, etcd members, the stored definition.
extension KubeadmPlan {
  static let taintsAnnotation = "easel.internal/taints"

  private func api(_ script: Script, _ arguments: [String]) -> Command {
    script.command(arguments + kubectl([]))
  }

  // MARK: - Labels and taints

  /// Labels use server-side apply, which also removes labels that Easel no longer sets. With it, taints would have one
  /// owner for the whole list, so they are set individually, and an annotation records Easel's.
  func describeNode(_ input: DescribeNodeInput) throws -> [PlanStep] {
    let taints = input.taints.map(\.text).sorted()
    let manifest = ManifestOfNode(
      name: input.subject.nodeName, labels: input.labels, taints: taints.joined(separator: ","),
      socket: rules.readsSocketFromNode ? rules.criSocket : nil)
    let path = "\(Paths.run)/node-\(input.subject.nodeName).json"
    return [
      PlanStep(
        "remove-stale-taints", "Remove taints that are no longer wanted",
        .run(api(Self.removeStaleTaints, [input.subject.nodeName, taints.joined(separator: ",")])),
        check: .idempotent(because: "only taints that Easel set and that are no longer wanted are removed"),
        timeLimitSeconds: 120)
    ]
      + (taints.isEmpty
        ? []
        : [
          PlanStep(
            "set-taints", "Set the node's taints",
            .run(Command(kubectl(["taint", "node", input.subject.nodeName, "--overwrite"] + taints))),
            check: .idempotent(because: "setting a taint again changes nothing"), timeLimitSeconds: 60)
        ]) + [
        PlanStep(
          "write-node", "Write the node's labels", .write(FileSpec(path: path, mode: 0o600, text: try manifest.json()))),
        PlanStep(
          "apply-node", "Set the node's labels",
          .run(
            Command(
              kubectl([
                "apply", "--server-side", "--force-conflicts", "--field-manager=easel", "--validate=false", "-f", path,
              ]))),
          check: .idempotent(because: "applying the same again changes nothing"), timeLimitSeconds: 60),
        PlanStep("remove-node-file", "Remove the file", .remove([path])),
      ]
  }

  static let removeStaleTaints = Script(
    #"""
    node=$1; wanted=",$2,"; shift 2
    ours=$("$@" get node "$node" -o 'jsonpath={.metadata.annotations.easel\.internal/taints}') || exit 1
    for taint in $(echo "$ours" | tr ',' ' '); do
      case "$wanted" in
        *",$taint,"*) ;;
        *) "$@" taint node "$node" "${taint%%=*}:${taint##*:}-" || echo "$taint is already gone" ;;
      esac
    done
    """#)

  // MARK: - Cordon and drain

  /// A node cordoned by someone else keeps no mark of Easel, and is not uncordoned.
  func cordon(_ input: NodeInput) -> [PlanStep] {
    let node = input.subject.nodeName
    return [cordonStep(node, undo: .run(api(Self.uncordonOurs, [node]))), captureCordon(input)]
  }

  private func cordonStep(_ node: String, undo: StepAction? = nil) -> PlanStep {
    PlanStep(
      "cordon", "Cordon \(node)", .run(api(Self.cordonOurs, [node])),
      check: .idempotent(because: "it checks who cordoned the node before it changes anything"), undo: undo,
      timeLimitSeconds: 120)
  }

  func uncordon(_ input: NodeInput) -> [PlanStep] {
    let requested = PlanStep(
      "uncordon-any", "Uncordon \(input.subject.nodeName), whoever cordoned it",
      .run(Command(kubectl(["uncordon", input.subject.nodeName]))),
      check: .idempotent(because: "a schedulable node stays schedulable"))
    return (input.isRequested == true ? [requested] : []) + [
      PlanStep(
        "uncordon", "Uncordon \(input.subject.nodeName), if Easel cordoned it",
        .run(api(Self.uncordonOurs, [input.subject.nodeName])),
        check: .idempotent(because: "without Easel's annotation on the node it does nothing"), timeLimitSeconds: 120),
      captureCordon(input),
    ]
  }

  private func captureCordon(_ input: NodeInput) -> PlanStep {
    PlanStep(
      "read-cordon", "Check who cordoned the node",
      .capture(
        .reading(
          kubectl([
            "get", "node", input.subject.nodeName, "-o",
            #"jsonpath={.spec.unschedulable}{"\t"}{.metadata.annotations.easel\.internal/cordoned-by}"#,
          ])), output: "cordon", secret: false))
  }

  /// Set the mark before the cordon: after an interruption, the mark alone does no harm.
  static let cordonOurs = Script(
    #"""
    node=$1; shift
    state=$("$@" get node "$node" \
      -o 'jsonpath={.spec.unschedulable}/{.metadata.annotations.easel\.internal/cordoned-by}') || exit 1
    if [ "$state" = true/ ]; then echo "$node was cordoned by someone else: not changed"; exit 0; fi
    "$@" annotate node "$node" --overwrite easel.internal/cordoned-by=easel && "$@" cordon "$node"
    """#)

  static let uncordonOurs = Script(
    #"""
    node=$1; shift
    mark=$("$@" get node "$node" -o 'jsonpath={.metadata.annotations.easel\.internal/cordoned-by}') || exit 1
    if [ "$mark" != easel ]; then echo "$node was not cordoned by Easel: not changed"; exit 0; fi
    "$@" uncordon "$node" && "$@" annotate node "$node" easel.internal/cordoned-by-
    """#)

  /// kubectl respects the timeout and all disruption budgets. When it fails, the causes and their remedies are
  /// written to a file, and the next step fails with its last line, so that the error has its own code.
  func drain(_ input: DrainInput) -> [PlanStep] {
    let report = "\(Paths.run)/drain-\(input.subject.nodeName)"
    return [
      PlanStep("make-run-directory", "Create the directory for the report", .directory(path: Paths.run, mode: 0o700)),
      // kubectl's own cordon has no mark, so an abort would not undo it.
      cordonStep(input.subject.nodeName),
      PlanStep(
        "drain", "Evict the pods of \(input.subject.nodeName) within \(input.drainTimeoutSeconds) s",
        .run(api(Self.drainWithReport, [report, input.subject.nodeName, "\(input.drainTimeoutSeconds)"])),
        check: .idempotent(because: "a node without pods is already drained"),
        timeLimitSeconds: input.drainTimeoutSeconds + 120),
      PlanStep(
        "check-drained", "Check that the pods are gone",
        .require(
          Script(#"test ! -e "$1" || { cat "$1" >&2; exit 1; }"#).reading([report]), code: "DrainBlocked",
          message: "the pods of \(input.subject.nodeName) could not be evicted within \(input.drainTimeoutSeconds) s"),
        timeLimitSeconds: 30),
    ]
  }

  static let drainWithReport = Script(
    #"""
    report=$1; node=$2; limit=$3; shift 3
    rm -f "$report"
    "$@" drain "$node" --ignore-daemonsets --delete-emptydir-data --force "--timeout=${limit}s" \
      --skip-wait-for-delete-timeout=300 2>"$report.errors"
    status=$?
    cat "$report.errors" >&2
    if [ $status -ne 0 ]; then
      {
        "$@" get pods -A --field-selector "spec.nodeName=$node" -o \
          'jsonpath={range .items[?(@.metadata.deletionTimestamp)]}{.metadata.namespace}/{.metadata.name} {.metadata.finalizers[*]}{"\n"}{end}' |
          head -n 3 | while read -r pod finalizers; do
            if [ -n "$finalizers" ]; then
              echo "pod $pod is held by the finalizer $finalizers: repair its controller, or remove the finalizer"
            else
              echo "pod $pod is still terminating: check its kubelet, or raise the drain timeout"
            fi
          done
        if grep -qiE 'disruption ?budget' "$report.errors"; then
          "$@" get poddisruptionbudgets -A --no-headers -o \
            'custom-columns=NS:.metadata.namespace,NAME:.metadata.name,ALLOWED:.status.disruptionsAllowed' |
            awk '$3 == 0 {found = found " " $1 "/" $2}
              END {if (found) print "PodDisruptionBudget" found " allows no disruption now: relax it, add capacity, or raise the drain timeout"}'
        fi
        grep -m 1 webhook "$report.errors" | cut -c 1-400
      } 2>/dev/null | awk '{printf "%s%s", (NR > 1 ? "; " : ""), $0}' >"$report.causes"
      {
        echo "kubectl drain exited with status $status"
        grep -vi '^warning' "$report.errors" | tail -n 3
        test ! -s "$report.causes" || echo "$(cat "$report.causes"); then retry"
      } >"$report.new"
      mv "$report.new" "$report"
    fi
    rm -f "$report.errors" "$report.causes"
    """#)

  // MARK: - Leaving

  /// Finds the member by name or peer address (a member that never started has no name); it may be missing. The last
  /// member, and the one that responds, are never removed.
  func removeEtcdMember(_ input: NodeInput) -> [PlanStep] {
    let arguments =
      [input.subject.nodeName, etcdPeerURL(at: input.subject.address)] + layout.etcdctl([], commandTimeoutSeconds: 20)
    return [
      PlanStep(
        "check-other-member", "Check that the member belongs to another host",
        .require(
          .reading(["test", input.subject.address, "!=", member.address]), code: "WouldRemoveOwnMember",
          message: "a member of etcd is removed from another control-plane host: choose one that stays"),
        timeLimitSeconds: 10),
      PlanStep(
        "remove-member", "Remove the etcd member \(input.subject.nodeName)", .run(Self.removeMember.command(arguments)),
        check: Self.memberIsAbsent.check(arguments), timeLimitSeconds: 180),
      PlanStep(
        "wait-for-etcd", "Wait until the remaining members have a leader",
        .wait(.reading(layout.etcdctl(["member", "list"])), everySeconds: 1), timeLimitSeconds: 300),
    ]
  }

  static let memberIsAbsent = Script(
    #"""
    name=$1; peer=$2; shift 2
    list=$("$@" member list) || exit 1
    echo "$list" | awk -F', ' -v name="$name" -v peer="$peer" '$3 == name || $4 == peer {found = 1} END {exit found}'
    """#)

  static let removeMember = Script(
    #"""
    name=$1; peer=$2; shift 2
    list=$("$@" member list) || exit 1
    id=$(echo "$list" | awk -F', ' -v name="$name" -v peer="$peer" '$3 == name || $4 == peer {print $1; exit}')
    test -z "$id" || "$@" member remove "$id"
    """#)

  func deleteNode(_ input: NodeInput) -> [PlanStep] {
    [
      PlanStep(
        "delete-node", "Delete the node \(input.subject.nodeName)",
        .run(
          Command(
            kubectl(
              ["delete", "node", input.subject.nodeName, "--ignore-not-found", "--wait=true", "--timeout=60s"],
              timeoutSeconds: 90))),
        check: .idempotent(because: "deleting a node that does not exist changes nothing"), timeLimitSeconds: 120)
    ]
  }

  // MARK: - The definition

  /// Without validation: it asks the API server for all of its schemas, and one that it cannot give must not hold up a cluster.
  func publish(_ input: PublishInput) throws -> [PlanStep] {
    [
      PlanStep(
        "write-definition", "Save the cluster's definition on this host, for when the API is down",
        .write(
          FileSpec(
            path: Paths.definition, mode: 0o600,
            text: try ManifestOfDefinition(cluster: context.clusterName, text: input.definition).json()))),
      PlanStep(
        "apply-definition", "Write the cluster's definition into the cluster",
        .run(
          Command(
            kubectl([
              "apply", "--server-side", "--force-conflicts", "--field-manager=easel", "--validate=false", "-f",
              Paths.definition,
            ]))),
        check: .idempotent(because: "applying the same again changes nothing"), timeLimitSeconds: 60),
    ]
  }
}

private func sortedJSON(_ value: some Encodable) throws -> String {
  let encoder = JSONEncoder()
  encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
  return String(decoding: try encoder.encode(value), as: UTF8.self) + "\n"
}

private struct ManifestMetadata: Encodable {
  var name: String
  var namespace: String?
  var labels: [String: String]?
  var annotations: [String: String]?
}

private struct ManifestOfNode {
  var name: String
  var labels: [String: String]
  var taints: String
  var socket: String?

  private struct Node: Encodable {
    var apiVersion = "v1"
    var kind = "Node"
    var metadata: ManifestMetadata
  }

  func json() throws -> String {
    var annotations = [KubeadmPlan.taintsAnnotation: taints]
    annotations[NodeMarks.socketAnnotation] = socket
    return try sortedJSON(Node(metadata: ManifestMetadata(name: name, labels: labels, annotations: annotations)))
  }
}

private struct ManifestOfDefinition {
  var cluster: String
  var text: String

  private struct Item: Encodable {
    var apiVersion = "v1"
    var kind: String
    var metadata: ManifestMetadata
    var data: [String: String]?
  }

  private struct List: Encodable {
    var apiVersion = "v1"
    var kind = "List"
    var items: [Item]
  }

  func json() throws -> String {
    let labels = ["app.kubernetes.io/managed-by": "easel"]
    return try sortedJSON(
      List(items: [
        Item(kind: "Namespace", metadata: ManifestMetadata(name: "easel-system", labels: labels)),
        Item(
          kind: "ConfigMap",
          metadata: ManifestMetadata(name: "easel-cluster", namespace: "easel-system", labels: labels),
          data: ["cluster": cluster, "definition.json": text]),
      ]))
  }
}
