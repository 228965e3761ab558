internal import EaselHostPlan

/// Checks of what kubectl and etcdctl print.
enum Client {
  static let readyStatus = #"jsonpath={.status.conditions[?(@.type=="Ready")].status}"#

  /// Whether a node is Ready.
  static func nodeIsReady(_ node: String, kubectl: [String]) -> Command {
    Script.prints.reading(["True"] + kubectl + ["get", "node", node, "-o", readyStatus])
  }

  /// Whether `etcdctl member list` contains a started voting member with a name. Fields: id, status, name, peers,
  /// clients, learner.
  static let memberVotes = Script(
    #"""
    name=$1; shift
    "$@" | awk -F', ' -v name="$name" '$2 == "started" && $3 == name && $6 == "false" {found = 1} END {exit !found}'
    """#)
}
