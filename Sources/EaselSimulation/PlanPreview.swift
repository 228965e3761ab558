internal import EaselEngine
package import EaselModel
package import EaselPlans

/// What a change would do, found by doing it in a copy of the site: the engine itself, on the simulated world.
package struct PlanPreview: Codable, Sendable, Hashable {
  /// Where a task is done that the engine's own machine does.
  static let engineHost = "this site"

  /// One task, in the order of starting.
  package struct Step: Codable, Sendable, Hashable {
    package var number: Int
    package var host: String
    /// The machine or host that it is about.
    package var item: String
    package var verb: TaskVerb
    /// What is done, for people.
    package var title: String
    /// The workflow step that it belongs to, and so why it is done.
    package var reason: String
    package var effect: Effect
    /// What can go wrong or be noticed; empty where nothing.
    package var risk: String
    /// Seconds that the API or etcd pauses, where that cannot be avoided.
    package var interruptionSeconds: Int?
    /// Secrets that travel with it, by name.
    package var secrets: [String]
    /// Seconds after the start of the operation, and how long it takes; as the simulation supposes.
    package var startsAfterSeconds: Int
    package var lastsSeconds: Int
    /// The titles of the steps of the host's plan, in order; empty where the transport does the work itself.
    package var inside: [String]
    /// The host's plan in full, where it was asked for.
    package var text: String?
    /// The files on the host in which a hand edit would be lost; nil for none.
    package var overwrites: [String]?

    /// What applying Cluster API's objects means depends on the objects.
    package var impact: Impact {
      guard verb == .applyObjects else { return verb.impact }
      return effect == .repave ? .dataLost : effect == .restart ? .joins : .none
    }

    /// The title with its object: `drain edge-cp-1`.
    package var action: String { "\(title) \(item)" }
  }

  /// How one step of the workflow went, also one that does nothing on any host.
  package struct Timing: Codable, Sendable, Hashable {
    /// The name and the title of the step in the operation.
    package var step: String
    package var title: String
    /// The machines or hosts that take part in it.
    package var items: Int
    package var seconds: Double
    /// For how long it ran beside earlier steps; nil in the plan of an earlier release.
    package var overlapSeconds: Double?
    package var parts: [Part]?

    /// The share of one machine or host, counted from the start of the step.
    package struct Part: Codable, Sendable, Hashable {
      package var name: String
      package var startsAfterSeconds: Double
      package var seconds: Double
    }
  }

  /// A host that is reset although a member of the cluster has run on it, so that what it holds is lost.
  package struct Loss: Codable, Sendable, Hashable {
    package var host: String
    package var machine: String
  }

  /// One sentence.
  package var summary: String
  package var operation: Operation.Verb?
  package var steps: [Step]
  /// Choices that cannot be changed later.
  package var permanent: [String]
  /// What the site's content store lacks, as the operation would fetch it: `v1.35.6-amd64`.
  package var fetches: [String] = []
  /// How much that is and where it comes from, as sentences, where somebody has found that out.
  package var downloads: [String] = []
  /// Announced interruptions, as sentences.
  package var interruptions: [String]
  /// What stands against it, or what it would wait for; empty when it would go through.
  package var obstacles: [String]
  /// The hosts that it touches, sorted.
  package var hosts: [String]
  /// How they are reached and which secrets travel to them, as sentences.
  package var credentials: [String]
  package var expectedSeconds: Int
  /// The operation would end by itself.
  package var completes: Bool
  /// The workflow's steps, in order: what an operation that follows this plan can be held against.
  package var timing: [Timing]
  /// By host.
  package var losses: [Loss]
  /// The machine that each host carries, or carried before: nothing for a host that is no member.
  package var machines: [String: String]
  /// What a change of the profile means for each layer and for each node; empty if the profile stays the same.
  package var layers: [LayerChange] = []
  package var nodes: [NodeChange] = []
  /// In controller mode.
  package var machineChanges: [MachineChange] = []
  /// What is wrong with its hosts without standing against it, as sentences; nil for nothing.
  package var warnings: [String]?
  /// The settings that are new or change, and their effect, a line each; nil for none.
  package var settings: [String]?
  /// The files that were edited by hand and are overwritten, as sentences, where somebody has asked the hosts; nil for none.
  package var handEdits: [String]?
  /// What an adoption has found, and what it keeps; nil for other changes.
  package var sections: [PlanSection]?
}

extension PlanPreview {
  /// What a host will feel of the plan. What is done for a node from another host touches that node's host alone.
  package struct HostImpact: Sendable, Hashable {
    package var host: String
    /// In the order in which they are felt: whether its pods move, then the heaviest of the others.
    package var impacts: [Impact]
  }

  /// The hosts that feel something of it, by name.
  package var impacts: [HostImpact] {
    let hosts = Dictionary(machines.map { ($0.value, $0.key) }, uniquingKeysWith: { first, _ in first })
    var felt: [String: Set<Impact>] = [:]
    for step in steps where step.verb.impact != .none {
      felt[hosts[step.item] ?? step.host, default: []].insert(step.verb.impact)
    }
    return felt.keys.sorted(by: NaturalOrder.precedes).map { host in
      let impacts = felt[host] ?? []
      let heaviest = Impact.allCases.first { $0 != .podsMove && impacts.contains($0) }
      let moves = impacts.contains(.podsMove) ? [Impact.podsMove] : []
      return HostImpact(host: host, impacts: moves + (heaviest.map { [$0] } ?? []))
    }
  }
}

extension Intent {
  /// What must be typed before it goes ahead, whatever its plan says: the name of what is lost for good with it.
  package var nameToType: String? {
    switch self {
    case .deleteCluster(let name): name
    case .removeMachine(_, let machine): machine
    case .run(let verb, let cluster, let machine, let arguments):
      WorkflowCommand.of(verb)?.confirmation == .typedName || ItemChoice(arguments).isForced ? machine ?? cluster : nil
    default: nil
    }
  }
}

extension PlanPreview {
  /// What must be typed before the intent that it is of goes ahead; nil where a yes is enough.
  package func nameToType(for intent: Intent) -> String? {
    if let name = intent.nameToType { return name }
    if case .changeCluster(let name, _, _, _) = intent, !losses.isEmpty { return name }
    return nil
  }
}

extension PlanPreview {
  /// For a terminal or a pipe: host by host in the order of the first step.
  package var text: String {
    var lines = [summary] + (steps.isEmpty ? [] : [effect])
    func section(_ title: String, _ items: [String]) {
      if items.isEmpty { return }
      lines.append("")
      lines.append("\(title):")
      lines += items.map { "  - \($0)" }
    }
    for found in sections ?? [] { section(found.title, found.lines) }
    section("Hosts to reset (Kubernetes and its data are removed)", losses.map { "\($0.host) (\($0.machine))" })
    section("Edited by hand", handEdits ?? [])
    section("Settings", settings ?? [])
    section("Layers", layers.map(\.text))
    section("Nodes", nodes.map { "\($0.node) (\($0.host)): \($0.effect)" })
    section("Machines", machineChanges.map { "\($0.machines): \($0.effect)" })
    section("Downloads", downloads)
    section("Permanent", permanent)
    section("Interruptions", interruptions)
    section("Obstacles", obstacles)
    section("Warnings", warnings ?? [])
    section("Credentials", credentials)
    var order: [String] = []
    for step in steps where !order.contains(step.host) { order.append(step.host) }
    for host in order {
      lines.append("")
      lines.append("Host \(host)")
      for step in steps where step.host == host {
        var line = "  \(pad("\(step.number)", 3, right: true)). \(pad(step.action, 44)) "
        line += "\(pad(step.impact == .none ? "" : step.impact.words, Impact.width)) \(step.reason)"
        if !step.risk.isEmpty { line += "; \(step.risk)" }
        lines.append(line)
        if let text = step.text {
          lines += text.split(separator: "\n", omittingEmptySubsequences: false).map {
            $0.isEmpty ? "" : "       | \($0)"
          }
        }
      }
    }
    lines.append("")
    if operation == nil, steps.isEmpty, obstacles.isEmpty { return lines.joined(separator: "\n") }
    let places = hosts.isEmpty ? "" : " on \(hosts.count) host\(hosts.count == 1 ? "" : "s")"
    let count = "\(steps.count) step\(steps.count == 1 ? "" : "s")\(places)"
    if obstacles.isEmpty {
      lines.append("\(count), about \(Double(expectedSeconds).asElapsed)")
    } else {
      lines.append(
        "Blocked\(steps.isEmpty ? " before its first step" : ", with \(count) planned"): see the obstacles above")
    }
    return lines.joined(separator: "\n") + "\n"
  }

  private func pad(_ text: String, _ width: Int, right: Bool = false) -> String {
    let blank = String(repeating: " ", count: max(0, width - text.count))
    return right ? blank + text : text + blank
  }
}

extension PlanPreview {
  /// What it interrupts and what is lost, in short sentences; empty for a plan without steps.
  private var consequences: [String] {
    let felt = Set(steps.map(\.impact))
    guard !felt.isEmpty else { return [] }
    let pause = steps.compactMap(\.interruptionSeconds).reduce(0, +)
    var sentences: [String] = []
    if operation == .deleteCluster {
      sentences.append("The cluster stops.")
    } else if !interruptions.isEmpty, operation != .createCluster {
      sentences.append(
        pause > 0 ? "The API pauses for about \(Double(pause).asElapsed)." : "Parts of the cluster are interrupted.")
    }
    if felt.contains(.podsMove) || machineChanges.contains(where: { $0.action != .create }) {
      sentences.append("Pods move.")
    }
    if felt.contains(.reboots) { sentences.append("Hosts reboot.") }
    if felt.contains(.shutsDown) { sentences.append("Hosts shut down.") }
    if !losses.isEmpty || felt.contains(.dataLost) { sentences.append("Data is lost.") }
    if sentences.isEmpty {
      sentences.append(felt.contains(.servicesRestart) ? "Services restart." : "Nothing is interrupted.")
    }
    return sentences + (operation == .upgradeCluster ? ["It cannot be undone."] : [])
  }

  /// What it does, in a line: how many hosts, for how long, and its consequences.
  package var effect: String {
    guard !steps.isEmpty else { return "" }
    let count = hosts.count { $0 != Self.engineHost }
    let extent = count == 0 ? "About" : "\(count) \(count == 1 ? "host" : "hosts"), about"
    return (["\(extent) \(Double(expectedSeconds).asElapsed)."] + consequences).joined(separator: " ")
  }
}
