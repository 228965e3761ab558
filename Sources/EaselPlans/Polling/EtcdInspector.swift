package import EaselHostPlan
package import EaselModel

/// The last round of a poll, which a healthy cluster does not need: what data each etcd member has, and which peers it reaches.
package enum EtcdInspector {
  private static let output = "etcd-inspection"

  /// The control planes to ask: all that respond, if one of them does not serve or has no node, or if one of the cluster's objects
  /// is missing. An etcd that was emptied serves, and soon has the nodes again.
  package static func targets(of request: PollRequest, after observed: ClusterObservation) -> [PollRequest.Target] {
    // An operation restarts members, and polls often. The hosts of a watched cluster may have no etcdctl, and other folders.
    guard request.includesPods, request.context.isWatched != true else { return [] }
    let planes = request.targets.filter { observed.probe(of: $0.member.nodeName)?.etcd != nil }
    let isHealthy = planes.map(\.member.nodeName).allSatisfy { node in
      observed.probe(of: node)?.etcd == .serving && observed.nodes.contains { $0.name == node }
    }
    let lacksObject = (observed.defects ?? []).contains { $0.kind == .missing && $0.node == nil }
    return isHealthy && !lacksObject ? [] : planes
  }

  package static func plan(context: TaskContext, peers: [TaskContext.Member], inventory: Inventory?) throws -> HostPlan
  {
    var context = context
    context.others = peers.filter { $0.nodeName != context.member.nodeName }
    let plan = try KubeadmPlan(context: context, inventory: inventory, content: ContentIndex())
    let peers = context.others.map { "\($0.nodeName)=\($0.address)" }.joined(separator: " ")
    var command = script.reading([peers] + plan.identityArguments(timeoutSeconds: 2))
    (command.arguments, command.successStatuses) = (["timeout", "8"] + command.arguments, Array(0...127))
    let step = PlanStep(
      "inspect-etcd", "Check etcd's data, log and peers", .capture(command, output: output, secret: false),
      timeLimitSeconds: 10)
    return try HostPlan(title: "inspect etcd on \(context.member.nodeName)", readOnly: true, steps: [step])
  }

  /// A command of `etcdctl member`, for a shell on a control plane.
  package static func memberCommand(_ arguments: [String], on inventory: Inventory?) -> String {
    let etcdctl = InstallLayout(inventory).etcdctl(["member"] + arguments)
    return (["sudo"] + etcdctl.filter { !$0.contains("-timeout=") }).map(\.shellWord).joined(separator: " ")
  }

  /// Lines that cannot be read are left out.
  package static func read(_ outputs: [String: String]) -> ClusterObservation.EtcdInspection {
    var found = ClusterObservation.EtcdInspection()
    for line in (outputs[output] ?? "").split(separator: "\n").sorted() {
      let words = line.split(separator: " ", maxSplits: 1)
      guard words.count == 2 else { continue }
      switch words[0] {
      case "data": found.dataLoss = .init(rawValue: String(words[1]))
      case "unreachable":
        found.unreachablePeers = (found.unreachablePeers ?? []).prefix(8) + [ProbeOutput.plain(words[1])]
      case "crash": found.crash = ProbeOutput.gist(of: words[1])
      default: continue
      }
    }
    return found
  }

  /// A member without the cluster's data is not healthy, and such members are no quorum, whatever they say.
  ///
  /// - Parameter inspections: by node.
  package static func complete(
    _ observed: ClusterObservation, with inspections: [String: ClusterObservation.EtcdInspection]
  )
    -> ClusterObservation
  {
    var observed = observed
    var inspections = inspections
    // For an etcd that does not respond, the script has searched the usual directory.
    for probe in observed.probes ?? [] where probe.dataDirectory != nil && probe.etcd != .serving {
      inspections[probe.node]?.dataLoss = nil
    }
    observed.probes = observed.probes?.map { probe in
      var probe = probe
      probe.inspection = inspections[probe.node].flatMap { $0 == .init() ? nil : $0 }
      return probe
    }
    let lost = observed.etcd.indices.filter { inspections[observed.etcd[$0].name]?.dataLoss != nil }
    guard !lost.isEmpty else { return observed }
    for index in lost { (observed.etcd[index].healthy, observed.etcd[index].leader) = (false, false) }
    let voters = observed.etcd.filter(\.voting)
    if voters.count(where: \.healthy) <= voters.count / 2 { observed.hasQuorum = false }
    return observed
  }

  /// `$1` lists the peers as `NODE=ADDRESS`. If etcd does not respond, its files are searched for a key of kubeadm. The kubelet starts
  /// a crashed etcd again after five minutes at most.
  private static let script = Script(
    KubeadmPlan.dataOfFunction + #"""
      peers=$1; shift
      command -v bash >/dev/null && for peer in $peers; do
        { timeout 2 bash -c ': <>"/dev/tcp/$0/2380"' "${peer#*=}" 2>/dev/null || echo "unreachable ${peer%=*}"; } &
      done
      if ! data=$(data_of "$@" 2>/dev/null); then
        grep -rqszF bindings/kubeadm: \#(KubeadmPlan.etcdMember)
        if [ $? = 1 ] || [ ! -e \#(KubeadmPlan.etcdMember) ]; then data=Empty; fi
        find /var/log/pods/kube-system_etcd-*/etcd -name '*.log' -mmin -6 -exec tail -q -n 200 {} + 2>/dev/null |
          grep -oE '\{"level":"(panic|fatal)".*|panic: .*' | tail -n 1 | cut -c 1-600 | sed 's/^/crash /'
      fi
      echo "data $data"
      wait
      """#)
}
