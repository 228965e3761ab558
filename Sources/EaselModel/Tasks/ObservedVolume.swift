/// A PersistentVolume as a poll has found it.
package struct ObservedVolume: ObjectStatus {
  /// Of one cluster.
  package static let limit = 2000

  package var name = ""
  /// `NAMESPACE/NAME`; nil unless it is bound.
  package var claim: String?
  /// Of its claim, if it has one.
  package var createdAt = Timestamp.zero
  /// The layer of a profile that has made its claim.
  package var layer: String?
  /// As the volume states it: `10Gi`.
  package var capacity = ""
  /// Both are nil if Easel does not cover it.
  package var node: String?
  package var path: String?
  /// Why Easel does not cover it: its CSI driver or its type; nil if it does.
  package var uncovered: String?
  package var mode = Volume.Mode.running
  /// True if its claim or its namespace has chosen that mode.
  package var isModeChosen: Bool?
  /// Of the file system that its folder must be on, if its claim says so.
  package var mountPoint: String?
  /// The title of a volume whose folder is inside its own. The kubelet would keep that mounted when a restore replaces it.
  package var nested: String?
  /// What keeps it from being backed up, such as a wrong annotation; nil for nothing.
  package var problem: String?
  /// On the node's disk, to within 2 %; nil if it was not measured yet.
  package var usedBytes: Int64?
  /// True if its node lacks the folder.
  package var isMissing: Bool?

  package init() {}

  package init(name: String, claim: String?, node: String, path: String) {
    self.name = name
    self.claim = claim
    self.node = node
    self.path = path
  }

  /// What users call it.
  package var title: String { claim ?? name }
  package var isLocal: Bool { uncovered == nil }
  /// Whether backups include it.
  package var isIncluded: Bool { isLocal && claim != nil && mode != .skip }
  package var modeText: String { isLocal && claim != nil ? mode.rawValue : "-" }

  /// Its node and the parts of its path; empty if Easel does not cover it.
  package var place: [Substring] { node.map { [$0[...]] + (path ?? "").split(separator: "/") } ?? [] }

  private static let systemFolders =
    ["bin", "boot", "dev", "etc", "lib", "lib64", "proc", "run", "sbin", "sys", "usr", "var/log", "var/run"]
    + ["kubelet", "etcd", "containerd", "easel", "easel-agent", "easel-copies"].map { "var/lib/\($0)" }
    + ["opt/cni", "opt/easel", "root/.ssh"]

  /// Whether a restore may replace all that is in a folder: it must neither be part of the system nor contain such a part.
  package static func isDataFolder(_ path: String) -> Bool {
    let parts = path.split(separator: "/")
    guard path.hasPrefix("/"), path.utf8.count <= 1000, !parts.contains(".."), !parts.contains("."),
      !path.unicodeScalars.contains(where: \.drivesTerminals), !["home", "tmp"].contains(parts.joined(separator: "/"))
    else { return false }
    return !systemFolders.map { $0.split(separator: "/") }.contains { $0.starts(with: parts) || parts.starts(with: $0) }
  }
}

extension Int64 {
  /// A size in binary units: `512 MiB`, `15.6 GiB`.
  package var asBytes: String {
    let units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"]
    var value = Double(Swift.max(0, self))
    var unit = 0
    while value >= 1024, unit < units.count - 1 {
      value /= 1024
      unit += 1
    }
    if unit == 0 || value >= 100 { return "\(Int(value.rounded())) \(units[unit])" }
    let tenths = Int((value * 10).rounded())
    return tenths % 10 == 0 ? "\(tenths / 10) \(units[unit])" : "\(tenths / 10).\(tenths % 10) \(units[unit])"
  }
}
