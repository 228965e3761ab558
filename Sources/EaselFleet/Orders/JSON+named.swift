import EaselModel

/// The fields that an order names, with their values. A list is one value, but pools are told apart by their names.
extension JSON {
  /// The value of a field that is named, and has a default that is not stored.
  static let unset: JSON = ["$unset"]
  private static let pools = "pools"

  private func element(named name: JSON) -> JSON { array?.first { $0.name == name } ?? .null }

  /// Only the fields that `shape` has, at any depth.
  func limited(to shape: JSON, key: String = "") -> JSON {
    if let fields = shape.object, object != nil || self == .null {
      return .object(fields.reduce(into: [:]) { $0[$1.key] = self[$1.key].limited(to: $1.value, key: $1.key) })
    }
    if key == Self.pools, let elements = array, shape.array != nil {
      return .array(elements.map { $0.limited(to: shape.element(named: $0.name)) })
    }
    return self == .null ? .unset : self
  }

  /// This value with the named fields.
  func overlaid(with named: JSON) -> JSON { changed(from: .null, to: named, fallback: .null) }

  /// This value with those named fields that are new or have another value. One that is no longer named gets that of the fallback,
  /// unless it was named with that value.
  func changed(from old: JSON, to new: JSON, fallback: JSON, key: String = "") -> JSON {
    if old == new { return self }
    if new.object != nil || new == .null && old.object != nil {
      var result: JSON = object == nil ? [:] : self
      for key in Set((old.object ?? [:]).keys).union((new.object ?? [:]).keys) {
        result[key] = self[key].changed(from: old[key], to: new[key], fallback: fallback[key], key: key)
      }
      return result == [:] && new != [:] ? .null : result
    }
    if new == .null { return (old == .unset ? .null : old) == fallback ? self : fallback }
    if new == .unset { return .null }
    guard key == Self.pools, let pools = new.array else { return new }
    let ordered = pools.compactMap { pool -> JSON? in
      let (own, known) = (element(named: pool.name), old.element(named: pool.name))
      guard own == .null else {
        return own.changed(from: known, to: pool, fallback: fallback.element(named: pool.name))
      }
      return known == pool ? nil : own.overlaid(with: pool)
    }
    let local = (array ?? []).filter { old.element(named: $0.name) == .null && new.element(named: $0.name) == .null }
    return .array(ordered + (old == .null ? [] : local))
  }

  /// As `differences`, but a field that is missing equals one that is off or empty.
  func realDifferences(to other: JSON) -> [(path: [String], old: JSON, new: JSON)] {
    func isEmpty(_ value: JSON) -> Bool {
      value.object.map { $0.values.allSatisfy(isEmpty) } ?? [.null, .unset, false, "", []].contains(value)
    }
    return differences(to: other).filter { !isEmpty($0.old) || !isEmpty($0.new) }
  }

  /// Whether it is that list, with the defaults that its elements leave out.
  func onlyAddsFields(to list: JSON) -> Bool {
    guard let own = array, let given = list.array, own.count == given.count else { return false }
    return zip(given, own).allSatisfy { $0.realDifferences(to: $1.limited(to: $0)).isEmpty }
  }

  /// The paths of the values in its objects.
  var fieldPaths: [[String]] {
    guard let fields = object else { return [[]] }
    return fields.sorted { $0.key < $1.key }.flatMap { key, value in value.fieldPaths.map { [key] + $0 } }
  }

  subscript(path path: some Collection<String>) -> JSON {
    get { path.reduce(self) { $0[$1] } }
    set {
      guard let key = path.first else { return self = newValue }
      self[key][path: Array(path.dropFirst())] = newValue
      if self[key] == [:], newValue == .null { self[key] = .null }
    }
  }
}
