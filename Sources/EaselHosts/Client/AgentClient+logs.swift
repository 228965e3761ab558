import EaselAgentProtocol
import EaselHostPlan
import EaselModel

extension AgentClient {
  /// The units of the host, and the containers of its static pods.
  package func hostUnits() async throws -> [HostUnit] {
    try await units().map { unit in
      HostUnit(
        name: unit.name, title: unit.title, state: unit.state, detail: unit.detail,
        since: unit.sinceMilliseconds.map { Timestamp(milliseconds: $0) })
    }
  }

  /// The log of a systemd unit, of a static pod's container, or in a file below /var/log.
  ///
  /// - Throws: `NoSuchLog` (not found), which names the logs that the host has.
  package func log(of name: String, after cursor: String?, lines: Int) async throws -> HostLogPage {
    var request = LogsRequest(unit: name, lines: lines, after: cursor)
    if let path = try await file(of: name) { (request.unit, request.path) = (nil, path) }
    let reply = try await logs(request)
    if reply.lines.isEmpty, cursor == nil, request.path == nil {
      let known = try await hostUnits()
      guard known.contains(where: { $0.name == name || $0.shortName == name }) else {
        throw EaselError(
          .notFound, .noSuchLog, "\(host) has no log of \(name)",
          advice: "it has: \(known.map(\.shortName).joined(separator: ", "))")
      }
    }
    return HostLogPage(lines: reply.lines, cursor: reply.cursor)
  }

  /// The file to read, if the agent cannot find it by the name: an older one lists a container's newest file among its units.
  private func file(of name: String) async throws -> String? {
    if name.hasPrefix("/") { return name }
    if try await hello().capabilities?.contains(AgentCapability.containerLogs.rawValue) == true { return nil }
    let paths = try await hostUnits().filter { $0.name.hasPrefix("/") && $0.shortName == name }.map(\.name)
    guard paths.count > 1 else { return paths.first }
    // The directory of an earlier manifest is still there. Every line begins with its time.
    var newest: (line: String, path: String)?
    for path in paths {
      let line = (try? await logs(LogsRequest(path: path, lines: 1)))?.lines.last ?? ""
      if line >= newest?.line ?? "" { newest = (line, path) }
    }
    return newest?.path
  }
}
