package import EaselModel
internal import EaselPlans

/// One line that a simulated host's unit has logged.
package struct SimulatedLogLine: Codable, Sendable, Hashable {
  /// Grows by one for each line of the host.
  package var number: Int64
  package var at: Timestamp
  /// `kubelet`, `containerd`, `easel-agent`, `systemd`, or one of `SimulatedHost.staticPods`.
  package var unit: String
  package var text: String

  package init(number: Int64, at: Timestamp, unit: String, text: String) {
    (self.number, self.at, self.unit, self.text) = (number, at, unit, text)
  }
}

/// What the units of a simulated host are and say: made from what has really happened to it in the simulated world.
extension SimulatedHost {
  /// Lines that are kept.
  static let historyLimit = 60

  static let staticPods = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]

  var runsControlPlane: Bool { owner != nil && history.contains { $0.unit == "etcd" } }

  /// For a control plane in a world that an earlier release has stored, where static pods logged nothing.
  package mutating func assumeControlPlane(since time: Timestamp) {
    guard !runsControlPlane else { return }
    history.insert(
      contentsOf: Self.staticPods.map { SimulatedLogLine(number: 0, at: time, unit: $0, text: "started") }, at: 0)
  }

  /// The units that the host runs now.
  var units: [(name: String, title: String)] {
    var units = [("easel-agent", "Easel agent (simulated)"), ("systemd", "the simulated host's system log")]
    if prepared != nil { units.insert(("containerd", "containerd (simulated)"), at: 0) }
    if owner != nil { units.insert(("kubelet", "kubelet (simulated)"), at: 0) }
    if runsControlPlane { units += Self.staticPods.map { ($0, "the log of container \($0) (simulated)") } }
    return units
  }

  /// - Throws: `HostUnreachable` while the host is down or cut off.
  package var hostUnits: [HostUnit] {
    get throws {
      try requireAnswer()
      return units.map { unit in
        HostUnit(
          name: unit.name, title: unit.title, state: Self.staticPods.contains(unit.name) ? "container" : "active",
          detail: Self.staticPods.contains(unit.name) ? "" : "running",
          since: log(of: unit.name).last { $0.text.hasPrefix("started") }?.at)
      }
    }
  }

  /// The lines of a unit, each with a number in the cursor, so that a reader gets each once.
  package func logPage(of unit: String, after cursor: String?, lines: Int) throws -> HostLogPage {
    try requireAnswer()
    // As on a real host, whose journal knows a service with and without that word.
    let unit = unit.hasSuffix(".service") ? String(unit.dropLast(".service".count)) : unit
    let all = log(of: unit)
    if all.isEmpty, !units.contains(where: { $0.name == unit }) {
      throw EaselError(
        .notFound, .noJournal, "the simulated host \(name) has no unit \(unit)",
        advice: "it has \(units.map(\.name).joined(separator: ", "))")
    }
    let known = cursor.flatMap { Int64($0) } ?? -1
    let new = all.filter { $0.number > known }
    return HostLogPage(
      lines: new.suffix(lines).map { "\($0.at) \(name) \(unit)[simulated]: \($0.text)" },
      cursor: "\(new.last?.number ?? known)")
  }

  /// The log of one of its tasks up to the part that the site has heard of. Lines are only ever added.
  package func log(of task: DurableTask) -> [String] {
    let current = running.first { $0.key == task.name }
    guard let start = task.status.startedAt,
      let end = current?.endsAt ?? journal[task.name]?.status.finishedAt ?? task.status.finishedAt
    else { return [] }
    let parts = task.spec.verb.simulatedParts
    let count = task.status.state == .succeeded ? parts.count : task.status.progress?.step ?? 0
    var lines = ["\(start) started on \(name) (simulated)"]
    for (index, part) in parts.prefix(count).enumerated() {
      let time = start.adding(seconds: end.seconds(since: start) * Double(index) / Double(parts.count))
      lines.append("\(time) " + (parts.count == 1 ? task.title : "step \(index + 1) of \(parts.count): \(part)"))
    }
    guard task.status.state.isFinal else { return lines }
    let failure = task.status.failure.map { ": \($0.code): \($0.message)" } ?? ""
    return lines + ["\(task.status.finishedAt ?? end) \(task.status.state.words.lowercased())\(failure)"]
  }

  private func log(of unit: String) -> [SimulatedLogLine] { history.filter { $0.unit == unit } }

  func requireAnswer() throws {
    if answers { return }
    throw EaselError(
      .failed, .hostUnreachable, "no response from \(name): it is \(alive ? "cut off from the site" : "down")",
      advice: "it continues when the host responds again")
  }

  mutating func say(_ text: String, unit: String, at time: Timestamp) {
    history.append(SimulatedLogLine(number: (history.last?.number ?? 0) + 1, at: time, unit: unit, text: text))
    guard history.count > Self.historyLimit else { return }
    // A quiet unit keeps its last line.
    let oldest = history.indices.first { index in history[(index + 1)...].contains { $0.unit == history[index].unit } }
    history.remove(at: oldest ?? 0)
  }
}

extension SimulatedWorld {
  func sayStarted(at up: Timestamp, _ host: inout SimulatedHost) {
    host.say("started boot \(host.boots)", unit: "systemd", at: up)
    for unit in host.units where unit.name != "systemd" { host.say("started", unit: unit.name, at: up) }
  }

  private func sayStaticPodsStarted(after task: SimulatedHost.Running, _ host: inout SimulatedHost) {
    guard task.role == .controlPlane else { return }
    for pod in SimulatedHost.staticPods {
      let version = task.version.map { " as \($0)" } ?? ""
      host.say(pod == "etcd" ? "started; member \(task.node) serves clients" : "started\(version)", unit: pod, at: now)
    }
  }

  /// What a finished task leaves in the logs of the host that it ran on.
  func say(_ task: SimulatedHost.Running, _ failure: DurableTask.Failure?, of host: inout SimulatedHost) {
    let what = "\(task.verb.words) \(task.item)"
    if let failure {
      host.say("\(what) failed: \(failure.message)", unit: "easel-agent", at: now)
      return
    }
    for title in task.verb.simulatedParts where title != "run" {
      host.say("\(what): \(title)", unit: "easel-agent", at: now)
    }
    host.say("\(what) is done", unit: "easel-agent", at: now)
    switch task.verb {
    case .prepare: host.say("started", unit: "containerd", at: now)
    case .initialize, .join:
      host.say("started; node \(task.node) is registered", unit: "kubelet", at: now)
      sayStaticPodsStarted(after: task, &host)
    case .upgradeComponents, .renewCertificates: sayStaticPodsStarted(after: task, &host)
    case .upgradeKubelet:
      host.say("started as \(task.version.map { "\($0)" } ?? "another version")", unit: "kubelet", at: now)
    case .reset:
      host.history.removeAll { SimulatedHost.staticPods.contains($0.unit) }
      host.say("stopped: the host was reset", unit: "kubelet", at: now)
    default: break
    }
  }
}
