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
