/// The objects of a site in memory, by kind, name and uid. The engine, the console, the command line and the simulation
/// all use it and update it from the store's change feed.
package struct SiteIndex: Sendable {
  private var tables: [Kind: any ObjectTable] = [:]

  package init() {}

  /// - Parameter kinds: the kinds to read; all by default.
  package init(reading reader: any StoreReader, kinds: [Kind] = Kind.all) throws {
    for kind in kinds { try load(kind, from: reader) }
  }

  private mutating func load(_ kind: Kind, from reader: any StoreReader) throws {
    func table<Object: Resource>(_: Object.Type) throws -> any ObjectTable {
      var objects: [Object] = []
      try reader.each(kind) { if let object = $0.as(Object.self) { objects.append(object) } }
      return Objects<Object>(objects)
    }
    if let type = kind.type { tables[kind] = try table(type) }
  }

  package subscript<Object: Resource>(type: Object.Type) -> Objects<Object> {
    get { tables[Object.kind] as? Objects<Object> ?? Objects() }
    set { tables[Object.kind] = newValue }
  }

  /// The objects of a kind, by name.
  package func objects(of kind: Kind) -> [any Resource] { tables[kind]?.all ?? [] }

  package mutating func put(_ record: Record) {
    func empty<Object: Resource>(_: Object) -> any ObjectTable { Objects<Object>() }
    if tables[record.kind] == nil { tables[record.kind] = empty(record.object) }
    tables[record.kind]?.put(record)
  }

  /// Adds an object unless a newer version is present. Returns whether it was added.
  package mutating func putNewer(_ record: Record) -> Bool {
    if let known = tables[record.kind]?.version(of: record.uid), known >= record.version { return false }
    put(record)
    return true
  }

  @discardableResult
  package mutating func remove(_ kind: Kind, _ uid: UID) -> Record? { tables[kind]?.drop(uid) }

  package mutating func apply(_ changes: StoreChanges) {
    for record in changes.records { put(record) }
    for (kind, uid) in changes.deleted { remove(kind, uid) }
  }
}

extension SiteIndex {
  /// The operations whose tasks are kept in memory: those that have not ended, and the newest 20 that have.
  package var recentOperations: [Operation] {
    let operations = self[Operation.self]
    let newest = operations.filter(\.status.phase.isFinal).sorted { $0.spec.requestedAt > $1.spec.requestedAt }
    return operations.filter { !$0.status.phase.isFinal } + newest.prefix(20)
  }

  /// Drops the tasks of older operations, once there are many.
  package mutating func pruneTasks() {
    guard self[DurableTask.self].count > 2000 else { return }
    let kept = Set(recentOperations.map(\.uid))
    self[DurableTask.self] = Objects(
      self[DurableTask.self].filter { $0.spec.operation.map { kept.contains($0.uid) } ?? !$0.status.state.isFinal })
  }
}

/// A list of records. Kinds that this build does not know are left out.
extension SiteIndex: Codable {
  private struct Entry: Codable {
    enum CodingKeys: CodingKey { case kind, object }
    var object: (any Resource)?

    init(_ object: any Resource) { self.object = object }

    init(from decoder: any Decoder) throws {
      let fields = try decoder.container(keyedBy: CodingKeys.self)
      func decode<Object: Resource>(_ type: Object.Type) throws -> any Resource {
        try fields.decode(type, forKey: .object)
      }
      object = try fields.decode(Kind.self, forKey: .kind).type.map { try decode($0) }
    }

    func encode(to encoder: any Encoder) throws {
      var fields = encoder.container(keyedBy: CodingKeys.self)
      guard let object else { return }
      try fields.encode(type(of: object).kind, forKey: .kind)
      try fields.encode(object, forKey: .object)
    }
  }

  package init(from decoder: any Decoder) throws {
    for case let object? in try [Entry](from: decoder).map(\.object) { put(Record(object)) }
  }

  package func encode(to encoder: any Encoder) throws {
    try Kind.all.flatMap(objects).map(Entry.init).encode(to: encoder)
  }
}

/// The objects of a kind known only at run time.
private protocol ObjectTable: Sendable {
  var all: [any Resource] { get }
  mutating func put(_ record: Record)
  mutating func drop(_ uid: UID) -> Record?
  func version(of uid: UID) -> Int64?
}

extension Objects: ObjectTable {
  fileprivate var all: [any Resource] { Array(self) }
  fileprivate mutating func put(_ record: Record) { if let object = record.as(Object.self) { put(object) } }
  fileprivate mutating func drop(_ uid: UID) -> Record? { remove(uid).map { Record($0) } }
  fileprivate func version(of uid: UID) -> Int64? { self[uid]?.metadata.resourceVersion }
}
