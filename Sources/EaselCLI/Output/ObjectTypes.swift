import EaselModel
import EaselSiteAPI

/// The kinds of object that verbs such as `get` take, under kubectl's habits: singular, plural and short names.
extension Kind {
  static let plurals = registered.map { $0.words[1] }

  /// - Throws: `UnknownType` (usage), with the kinds that there are.
  init(word: String) throws {
    guard let type = Kind.registered.first(where: { $0.words.contains(word.lowercased()) }) else {
      throw EaselError(
        .usage, .unknownType, "there are no objects of type \"\(word)\"",
        advice: suggestion(word, among: Kind.registered.flatMap { $0.words })
          ?? "one of: \(Kind.plurals.joined(separator: ", "))")
    }
    self = type.kind
  }

  /// What a shell offers for a name of this kind, the other way round.
  init?(_ completes: Completes) {
    switch completes {
    case .clusters: self = .cluster
    case .machines: self = .machine
    case .hosts: self = .host
    case .operations: self = .operation
    case .profiles: self = .profile
    case .accounts: self = .account
    case .backups: self = .backup
    case .volumes: self = .volume
    case .volumeBackups: self = .volumeBackup
    case .managements: self = .management
    default: return nil
    }
  }

  /// `hosts`
  var plural: String { type?.words.dropFirst().first ?? singular }

  /// Whether most of its objects belong to what has ended.
  var hasHistory: Bool { self == .operation || self == .task }

  /// Its objects in a snapshot, as they were seen last, by name; operations in the order in which they were asked for.
  func objects(in snapshot: SiteSnapshot) -> [any Resource] {
    if self == .addOn { return snapshot.addOns }
    if self == .volume { return snapshot.volumes }
    if self == .operation { return snapshot.operations.sorted { $0.spec.requestedAt < $1.spec.requestedAt } }
    return snapshot.objects.objects(of: self).map(snapshot.upToDate)
  }
}

extension Kind {
  /// The name of an object that may also be called by a shorter one: a profile's name without a version means the newest.
  func fullName(_ name: String, in snapshot: SiteSnapshot) -> String {
    self == .profile ? snapshot.profiles.first(meaning: name)?.name ?? name : name
  }
}

/// Objects of one kind as a table, in the columns that the kind declares.
func table(of kind: Kind, _ objects: [any Resource], in snapshot: SiteSnapshot, wide: Bool, without left: [String] = [])
  -> Table
{
  func rows<Object: Resource>(_: Object.Type) -> Table {
    let columns = Object.columns.filter { (wide || !$0.isWide) && !left.contains($0.heading) }
    var table = Table(columns.map(\.heading))
    table.rows = objects.compactMap { $0 as? Object }.map { object in columns.map { $0.text(object, snapshot) } }
    return table
  }
  return kind.type.map { rows($0) } ?? Table([])
}
