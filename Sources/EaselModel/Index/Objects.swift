/// The objects of one kind, in natural order of their names. Copies share their memory until one of them is changed.
package struct Objects<Object: Resource>: Sendable {
  private var sorted: [Object]
  private var byUID: [UID: Object]
  private var byOwner: [UID: Set<UID>] = [:]

  package init() { (sorted, byUID) = ([], [:]) }

  /// If two have the same identity, the last one wins.
  package init(_ objects: some Sequence<Object>) {
    byUID = Dictionary(objects.map { ($0.uid, $0) }, uniquingKeysWith: { $1 })
    sorted = byUID.values.sorted { NaturalOrder.precedes($0.name, $1.name) }
    for object in sorted { if let owner = object.owner { byOwner[owner, default: []].insert(object.uid) } }
  }

  package mutating func put(_ object: Object) {
    let old = byUID.updateValue(object, forKey: object.uid)
    if old?.owner != object.owner {
      if let old { disown(old) }
      if let owner = object.owner { byOwner[owner, default: []].insert(object.uid) }
    }
    if let old, old.name == object.name, let index = index(of: old) {
      sorted[index] = object
      return
    }
    if let old, let index = index(of: old) { sorted.remove(at: index) }
    sorted.insert(object, at: position(of: object.name))
  }

  @discardableResult
  package mutating func remove(_ uid: UID) -> Object? {
    guard let old = byUID.removeValue(forKey: uid) else { return nil }
    if let index = index(of: old) { sorted.remove(at: index) }
    disown(old)
    return old
  }

  private mutating func disown(_ object: Object) {
    guard let owner = object.owner else { return }
    byOwner[owner]?.remove(object.uid)
    if byOwner[owner]?.isEmpty == true { byOwner[owner] = nil }
  }

  /// Those with that `owner`, in order, without a look at the others.
  package func of(_ owner: UID?) -> [Object] {
    (owner.flatMap { byOwner[$0] } ?? []).compactMap { byUID[$0] }.sorted { NaturalOrder.precedes($0.name, $1.name) }
  }

  private func index(of object: Object) -> Int? {
    var index = position(of: object.name)
    // Names are unique in a store, but while a name is reused, both objects may be present.
    while index < sorted.count, sorted[index].uid != object.uid { index += 1 }
    return index < sorted.count ? index : nil
  }

  package mutating func append(_ object: Object) { put(object) }

  package subscript(uid: UID) -> Object? { byUID[uid] }
  package func first(_ uid: UID) -> Object? { byUID[uid] }

  package func first(named name: String) -> Object? {
    let index = position(of: name)
    return index < sorted.count && sorted[index].name == name ? sorted[index] : nil
  }

  package var names: [String] { sorted.map(\.name) }

  /// The first index whose name does not precede `name`.
  private func position(of name: String) -> Int {
    var (low, high) = (0, sorted.count)
    while low < high {
      let middle = (low + high) / 2
      if NaturalOrder.precedes(sorted[middle].name, name) { low = middle + 1 } else { high = middle }
    }
    return low
  }

  /// Whether both share the same storage, so that nothing has changed.
  package func isSame(as other: Objects) -> Bool {
    count == other.count
      && sorted.withUnsafeBufferPointer { a in
        other.sorted.withUnsafeBufferPointer { b in a.baseAddress == b.baseAddress }
      }
  }
}

extension Objects: RandomAccessCollection {
  package var startIndex: Int { 0 }
  package var endIndex: Int { sorted.count }
  /// The array's own, which the compiler inlines.
  package func makeIterator() -> IndexingIterator<[Object]> { sorted.makeIterator() }
  package subscript(index: Int) -> Object {
    get { sorted[index] }
    set {
      if newValue.uid != sorted[index].uid { remove(sorted[index].uid) }
      put(newValue)
    }
  }
}

extension Objects: ExpressibleByArrayLiteral {
  package init(arrayLiteral objects: Object...) { self.init(objects) }
}
