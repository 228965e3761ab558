/// The storage of every object: metadata, a spec written by users, and a status written only by the engine.
///
/// A single pointer: copies share their storage until one of them is changed.
///
/// This and what it needs are `public`, as nothing else is: the compiler inlines across modules only what is. With `package`, each
/// access to a field would copy the whole object.
public struct Object<Spec: Codable & Sendable & Hashable, Status: ObjectStatus>: Codable, Sendable, Hashable {
  @usableFromInline
  struct Parts: Codable, Sendable, Hashable {
    @usableFromInline var metadata: Metadata
    @usableFromInline var spec: Spec
    @usableFromInline var status: Status

    private enum CodingKeys: CodingKey { case metadata, spec, status }

    @usableFromInline
    init(metadata: Metadata, spec: Spec, status: Status) {
      (self.metadata, self.spec, self.status) = (metadata, spec, status)
    }

    @usableFromInline
    init(from decoder: any Decoder) throws {
      let fields = try decoder.container(keyedBy: CodingKeys.self)
      metadata = try fields.decode(Metadata.self, forKey: .metadata)
      spec = try fields.decode(Spec.self, forKey: .spec)
      status = Status.self == NoStatus.self ? Status() : try fields.decode(Status.self, forKey: .status)
    }

    @usableFromInline
    func encode(to encoder: any Encoder) throws {
      var fields = encoder.container(keyedBy: CodingKeys.self)
      try fields.encode(metadata, forKey: .metadata)
      try fields.encode(spec, forKey: .spec)
      if Status.self != NoStatus.self { try fields.encode(status, forKey: .status) }
    }
  }

  @usableFromInline var parts: Boxed<Parts>

  @inlinable
  public init(metadata: Metadata, spec: Spec, status: Status) {
    parts = Boxed(Parts(metadata: metadata, spec: spec, status: status))
  }

  public init(from decoder: any Decoder) throws { parts = try Boxed(from: decoder) }
  public func encode(to encoder: any Encoder) throws { try parts.encode(to: encoder) }
}

/// A type that is stored as an object, and reads like one.
public protocol ObjectHolder {
  associatedtype Spec: Codable & Sendable & Hashable
  associatedtype Status: ObjectStatus
  var object: Object<Spec, Status> { get set }
}

// The getters read from the box itself. Through `Boxed.value`, unspecialized code would copy all parts to read one.
extension ObjectHolder {
  @inlinable public var metadata: Metadata {
    get { object.parts.box.value.metadata }
    _modify { yield &object.parts.value.metadata }
  }
  @inlinable public var spec: Spec {
    get { object.parts.box.value.spec }
    _modify { yield &object.parts.value.spec }
  }
  @inlinable public var status: Status {
    get { object.parts.box.value.status }
    _modify { yield &object.parts.value.status }
  }
  @inlinable public var name: String { object.parts.box.value.metadata.name }
  @inlinable public var uid: UID { object.parts.box.value.metadata.uid }
}

/// A named object of a site. Each kind has its own file in this folder and is registered in `Kind.registered`.
package protocol Resource: ObjectHolder, Codable, Hashable, Named {
  static var kind: Kind { get }
  /// The names on the command line: singular, plural, short names.
  static var words: [String] { get }
  /// The columns of `easel get`; name and age by default.
  static var columns: [PrintedColumn<Self>] { get }
  init(_ object: Object<Spec, Status>)
  /// The cluster that the object belongs to, or the object itself, to scope snapshots. Nil for site-wide objects.
  var scope: UID? { get }
  /// The object by which it is looked up: a machine's cluster, an operation's target, a task's operation.
  var owner: UID? { get }
  /// The change that a file with this object requests; nil if nothing differs.
  ///
  /// - Parameter generation: the generation that the file was created from.
  /// - Throws: `NotApplicable` by default: most kinds are written by the engine alone.
  func change(in site: SiteSnapshot, generation: Int64?) throws -> Intent?
  /// All errors in the definition, and in the change to it.
  func defects(in site: SiteSnapshot) -> [EaselError]
}

extension Resource {
  package init(metadata: Metadata, spec: Spec, status: Status = Status()) {
    self.init(Object(metadata: metadata, spec: spec, status: status))
  }

  package init(from decoder: any Decoder) throws { self.init(try Object(from: decoder)) }
  package func encode(to encoder: any Encoder) throws { try object.encode(to: encoder) }

  package var scope: UID? { nil }
  package var owner: UID? { nil }
  package static var columns: [PrintedColumn<Self>] { [.name, .age] }

  package func change(in site: SiteSnapshot, generation: Int64?) throws -> Intent? {
    throw EaselError(
      .refused, .notApplicable, "objects of kind \(Self.kind) cannot be applied from files",
      advice: "files may contain clusters, hosts and the site")
  }
  package func defects(in site: SiteSnapshot) -> [EaselError] { [] }
}

/// The status of an object, written only by the engine; empty for a new object.
public protocol ObjectStatus: Codable, Sendable, Hashable {
  init()
}

/// The status of kinds without one.
package struct NoStatus: ObjectStatus {
  package init() {}
}
