import CSys
import EaselAgentProtocol
import EaselHostPlan
import EaselProcess
import Glibc

/// The systemd units that Kubernetes needs on a host, and the containers of its static pods by their logs.
struct HostUnits {
  static let names = [
    "kubelet.service", "containerd.service", "easel-agent.service", "easel-routes.service", "ssh.service",
    "sshd.service",
  ]

  var searchPath: String
  var pods = "/var/log/pods"

  func read() async throws -> UnitsReply {
    let runner = CommandRunner(
      searchPath: searchPath, marker: "units", secrets: [:], redactor: Redactor(), graceSeconds: 1)
    let command = Command.reading(
      ["systemctl", "show", "--property=Id,Description,LoadState,ActiveState,SubState,StateChangeTimestampMonotonic"]
        + HostUnits.names)
    let outcome: CommandRunner.Outcome
    do {
      outcome = try await runner.run(command, milliseconds: 20_000, capture: true) { _ in }
    } catch let error as SystemError {
      throw RPCFailure("NoSystemd", "the units cannot be read: \(error)")
    }
    guard outcome.succeeded(command) else {
      throw RPCFailure(
        "NoSystemd", "the units cannot be read: \(outcome.lastErrors.last ?? outcome.status.description)")
    }
    let text = String(decoding: outcome.output, as: UTF8.self)
    return UnitsReply(
      units: HostUnits.parse(
        text, wallMilliseconds: csys_wall_milliseconds(), monotonicMilliseconds: HostUnits.monotonicMilliseconds())
        + containerLogs())
  }

  /// The clock of systemd's monotonic timestamps, which stops while the host sleeps.
  private static func monotonicMilliseconds() -> Int64 {
    var time = timespec()
    guard clock_gettime(CLOCK_MONOTONIC, &time) == 0 else { return csys_boot_milliseconds() }
    return Int64(time.tv_sec) * 1000 + Int64(time.tv_nsec) / 1_000_000
  }

  /// Parses `systemctl show` for several units: blocks of `KEY=VALUE` separated by empty lines. Missing units are
  /// skipped, and a unit with two names is listed once.
  static func parse(_ text: String, wallMilliseconds: Int64, monotonicMilliseconds: Int64) -> [UnitsReply.Unit] {
    var units: [UnitsReply.Unit] = []
    for block in text.blocks {
      var values: [Substring: Substring] = [:]
      for line in block {
        let pair = line.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
        if pair.count == 2 { values[pair[0]] = pair[1] }
      }
      guard let name = values["Id"], values["LoadState"] == "loaded", !units.contains(where: { $0.name == name }) else {
        continue
      }
      let changed = values["StateChangeTimestampMonotonic"].flatMap { Int64($0) } ?? 0
      units.append(
        UnitsReply.Unit(
          name: String(name), title: String(values["Description"] ?? ""), state: String(values["ActiveState"] ?? ""),
          detail: String(values["SubState"] ?? ""),
          sinceMilliseconds: changed > 0 ? wallMilliseconds - monotonicMilliseconds + changed / 1000 : nil))
    }
    return units
  }

  /// The newest log of each container.
  private func containerLogs() -> [UnitsReply.Unit] {
    StaticPodLogs(pods: pods).files().sorted { $0.key < $1.key }.compactMap { container, files in
      files.last.map { newest in
        UnitsReply.Unit(
          name: "\(pods)/\(newest.name)", title: "the log of container \(container)", state: "container",
          detail: newest.run == 0 ? "" : "restarted \(newest.run) time\(newest.run == 1 ? "" : "s")")
      }
    }
  }
}

extension String {
  /// Splits at empty lines.
  fileprivate var blocks: [[Substring]] {
    split(separator: "\n", omittingEmptySubsequences: false).split(separator: "").map { Array($0) }
  }
}
