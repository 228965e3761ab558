/// The kind of an object, as in files and in the store.
package struct Kind: RawRepresentable, Codable, Sendable, Hashable, CustomStringConvertible {
  package let rawValue: String

  package init(rawValue: String) { self.rawValue = rawValue }
  package init(_ name: String) { rawValue = name }

  package var description: String { rawValue }

  /// All kinds, in the order of lists. To add one, add its file and a line here.
  package static let registered: [any Resource.Type] = [
    Site.self, Cluster.self, Host.self, Machine.self, Profile.self, Account.self, Management.self, AddOn.self,
    Operation.self, DurableTask.self, Backup.self, Volume.self, VolumeBackup.self, Alert.self, Membership.self,
  ]

  package static let all: [Kind] = registered.map { $0.kind }

  private static let types = Dictionary(uniqueKeysWithValues: registered.map { ($0.kind, $0) })

  /// The type of its objects; nil for a kind that this build does not support.
  package var type: (any Resource.Type)? { Self.types[self] }
}

/// A column of a list on the command line.
package struct PrintedColumn<Object>: Sendable {
  package let heading: String
  /// Shown only by `-o wide`.
  package let isWide: Bool
  package let text: @Sendable (Object, SiteSnapshot) -> String

  package init(_ heading: String, wide: Bool = false, _ text: @escaping @Sendable (Object, SiteSnapshot) -> String) {
    (self.heading, isWide, self.text) = (heading, wide, text)
  }
}

extension PrintedColumn where Object: Resource {
  package static var name: PrintedColumn { PrintedColumn("NAME") { object, _ in object.name } }
  package static var age: PrintedColumn {
    PrintedColumn("AGE") { object, site in site.now.seconds(since: object.metadata.createdAt).asDuration }
  }
}

extension Double {
  /// A duration in one or two units: `42s`, `5m30s`, `3h12m`, `12d`.
  package var asDuration: String {
    let total = Int(max(0, self).rounded())
    switch total {
    case ..<120: return "\(total)s"
    case ..<600: return total % 60 == 0 ? "\(total / 60)m" : "\(total / 60)m\(total % 60)s"
    case ..<7200: return "\(total / 60)m"
    case ..<172_800: return "\(total / 3600)h\(total / 60 % 60)m"
    default: return "\(total / 86_400)d"
    }
  }

  /// Seconds as plans and operations show them, in at most two units: `8s`, `4m12s`, `3h05m`, `12d`.
  package var asElapsed: String {
    let total = Int(max(0, isFinite ? self : 0))
    func two(_ value: Int) -> String { value < 10 ? "0\(value)" : "\(value)" }
    switch total {
    case ..<60: return "\(total)s"
    case ..<3600: return "\(total / 60)m\(two(total % 60))s"
    case ..<86_400: return "\(total / 3600)h\(two(total / 60 % 60))m"
    default: return "\(total / 86_400)d"
    }
  }
}

extension SiteSnapshot {
  /// The age of a time; `-` for never.
  package func ago(_ time: Timestamp?) -> String { time.map { "\(now.seconds(since: $0).asDuration) ago" } ?? "-" }
}
