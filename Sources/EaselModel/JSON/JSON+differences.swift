extension JSON {
  package init(encoding value: some Encodable) throws { try self.init(parsing: JSONWriter.encode(value)) }

  package func decoded<Value: Decodable>(as type: Value.Type = Value.self) throws -> Value {
    try Value(json: Array(text.utf8))
  }

  /// The names of a list's elements, if each has one. Lists with the same names are compared element by element.
  private var elementNames: [String]? {
    array.flatMap { $0.allSatisfy { $0.name.string != nil } ? $0.compactMap(\.name.string) : nil }
  }

  /// The smallest parts that differ. In a path, an element of a list has its name.
  package func differences(to other: JSON, at path: [String] = []) -> [(path: [String], old: JSON, new: JSON)] {
    if self == other { return [] }
    if let old = object, let new = other.object {
      return Set(old.keys).union(new.keys).sorted().flatMap { self[$0].differences(to: other[$0], at: path + [$0]) }
    }
    guard let names = elementNames, names == other.elementNames, let old = array, let new = other.array else {
      return [(path, self, other)]
    }
    return names.indices.flatMap { old[$0].differences(to: new[$0], at: path + [names[$0]]) }
  }

  /// This value with the parts of `source` in which `old` and `new` differ.
  package func taking(_ source: JSON, where old: JSON, differsFrom new: JSON) -> JSON {
    if old == new { return self }
    let all = [self, source, old, new]
    if all.allSatisfy({ $0.object != nil || $0 == .null }) {
      let merged = Set(all.flatMap { ($0.object ?? [:]).keys }).reduce(into: JSON.object([:])) {
        $0[$1] = self[$1].taking(source[$1], where: old[$1], differsFrom: new[$1])
      }
      return merged == [:] && source == .null ? .null : merged
    }
    guard all.allSatisfy({ $0.elementNames.map { Set($0).count == $0.count } == true }) else { return source }
    let byName = all.map { JSON.object(Dictionary(uniqueKeysWithValues: zip($0.elementNames ?? [], $0.array ?? []))) }
    let (own, other) = (elementNames ?? [], source.elementNames ?? [])
    return .array(
      (other + own.filter { !other.contains($0) }).map { name in
        let parts = byName.map { $0[name] }
        // An element comes and goes as a whole.
        return parts[2] != parts[3] && parts.contains(.null)
          ? parts[1] : parts[0].taking(parts[1], where: parts[2], differsFrom: parts[3])
      }.filter { $0 != .null })
  }
}

extension Decodable {
  package init(json: [UInt8]) throws {
    self = try json.withUnsafeBytes { try JSONReader(texts: 256).decode(Self.self, from: $0) }
  }
}

extension JSON {
  /// Objects are merged field by field; otherwise the other value wins.
  package func merging(_ other: JSON) -> JSON {
    guard let own = object, let others = other.object else { return other }
    return .object(own.merging(others) { $0.merging($1) })
  }
}
