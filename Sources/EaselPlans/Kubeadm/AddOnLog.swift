package import EaselHostPlan
package import EaselModel

/// The logs of an add-on's pods, read by kubectl on a control-plane host.
package enum AddOnLog {
  /// Pods have no label of their layer, but the objects that make them do: their selectors lead to the pods. Lines begin with
  /// the time, the namespace and `POD/CONTAINER:`, sorted by time.
  static let script = Script(
    #"""
    layer=$1; lines=$2; since=$3; shift 3
    selectors=$("$@" get deployments,statefulsets,daemonsets,jobs --all-namespaces -l "easel.dev/layer=$layer" -o 'go-template={{range .items}}{{.metadata.namespace}} {{range $key, $value := .spec.selector.matchLabels}}{{$key}}={{$value}},{{end}}{{"\n"}}{{end}}') || exit
    echo "$selectors" | while read -r namespace selector; do
      test -n "$selector" || continue
      "$@" logs -n "$namespace" -l "${selector%,}" --all-containers --ignore-errors --prefix --timestamps --tail="$lines" \
        ${since:+--since-time="$since"} </dev/null | sed -E "s|^\[pod/([^] ]*)\] ([^ ]+) ?|\2 $namespace \1: |"
    done | sort -s -k 1,1 | tail -n "$lines"
    """#)

  /// - Parameter since: the time at the beginning of the last known line; nil for the newest lines.
  package static func plan(of layer: String, since: String?, lines: Int, inventory: Inventory?) throws -> HostPlan {
    let command = script.reading([layer, "\(lines)", since ?? ""] + InstallLayout(inventory).kubectlHere([]))
    return try HostPlan(
      title: "read the logs of add-on \(layer)", readOnly: true,
      steps: [
        PlanStep(
          "read-log", "Read the logs of add-on \(layer)", .capture(command, output: "log", secret: false),
          timeLimitSeconds: 40)
      ])
  }

  /// The lines that the plan has read, without those that are known.
  package static func lines(_ outputs: [String: String], since: String?) -> [String] {
    (outputs["log"] ?? "").split(separator: "\n").filter { line in
      since.map { line.prefix { $0 != " " } > $0 } ?? true
    }.map(String.init)
  }
}
