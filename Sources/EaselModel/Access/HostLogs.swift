/// A systemd unit of a host, or a container with logs there.
package struct HostUnit: Codable, Sendable, Hashable {
  /// The argument to read its log: a unit name, or the path of a container's log.
  package var name: String
  /// For people.
  package var title: String
  /// `active`, `inactive`, `failed`, ...; `container` if only the log is known.
  package var state: String
  /// The substate, for example `running`.
  package var detail: String
  package var since: Timestamp?

  package init(name: String, title: String, state: String, detail: String = "", since: Timestamp? = nil) {
    self.name = name
    self.title = title
    self.state = state
    self.detail = detail
    self.since = since
  }

  /// The short name: `kubelet` for `kubelet.service`, `etcd` for `/var/log/pods/.../etcd/0.log`.
  package var shortName: String {
    if name.hasPrefix("/") { return name.split(separator: "/").dropLast().last.map(String.init) ?? name }
    return name.hasSuffix(".service") ? String(name.dropLast(8)) : name
  }
}

/// Lines of a unit's log, and the cursor to continue from.
package struct HostLogPage: Codable, Sendable, Hashable {
  /// Oldest first.
  package var lines: [String]
  /// Pass it to the next request to get only newer lines; nil if the end of the log is unknown.
  package var cursor: String?

  package init(lines: [String], cursor: String?) { (self.lines, self.cursor) = (lines, cursor) }
}

extension SiteAccess {
  package func units(ofHost name: String) throws -> [HostUnit] { throw EaselError.noHostLogs(name) }

  package func log(
    ofUnit unit: String, onHost name: String, after cursor: String?, lines: Int
  ) throws -> HostLogPage { throw EaselError.noHostLogs(name) }

  package func log(
    ofAddOn name: String, inCluster cluster: String, after cursor: String?, lines: Int
  ) throws -> HostLogPage { throw EaselError(.refused, .noAddOnLogs, "this site cannot read the logs of add-ons") }
}

extension EaselError {
  /// The default for sites that cannot reach their hosts.
  package static func noHostLogs(_ host: String) -> EaselError {
    EaselError(.refused, .noHostLogs, "this site cannot read the unit logs of \(host)")
  }
}
