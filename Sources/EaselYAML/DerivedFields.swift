import EaselModel

/// Fields of the public output that are computed from stored ones: see docs/reference/output.md. They are added when an object is printed and
/// dropped when it is read, so they are never stored.
enum DerivedFields {
  /// An object's JSON with its derived fields.
  static func encode(_ record: Record) throws -> [UInt8] {
    let json = try JSONWriter.encode(record.object)
    if let machine = record.as(Machine.self) {
      let binding = machine.spec.binding
      switch binding {
      case .host(let host, let address, let podCIDR):
        let siblings = try field("address", address) + field("podCIDR", podCIDR)
        return try extend(json, "binding", binding, payload: field("ref", host), siblings: siblings)
      case .provider(let reference): return try extend(json, "binding", binding, payload: field("id", reference))
      }
    }
    guard let target = record.as(DurableTask.self)?.spec.target else { return json }
    switch target {
    case .host(let reference), .kubernetes(let reference):
      return try extend(json, "target", target, payload: field("ref", reference))
    case .site: return json
    }
  }

  /// A machine's document without the derived fields of its spec. The decoder already skips those in an enum's payload.
  static func removing(fromMachine node: YAMLNode) -> YAMLNode {
    guard case .mapping(var fields) = node.content, let index = fields.firstIndex(where: { $0.key == "spec" }),
      case .mapping(let spec) = fields[index].value.content
    else { return node }
    fields[index].value.content = .mapping(spec.filter { $0.key != "address" && $0.key != "podCIDR" })
    var node = node
    node.content = .mapping(fields)
    return node
  }

  /// `,"name":value`
  private static func field(_ name: String, _ value: some Encodable) throws -> [UInt8] {
    Array(",\"\(name)\":".utf8) + (try JSONWriter.encode(value))
  }

  /// Adds fields inside and after an enum that is encoded as `"name":{"case":{…}}`. Editing the text keeps the order of all other fields;
  /// it cannot match within a string, where quotes are escaped.
  private static func extend(
    _ json: [UInt8], _ name: String, _ value: some Encodable, payload: [UInt8], siblings: [UInt8] = []
  ) throws -> [UInt8] {
    guard let end = json.firstRange(of: try field(name, value).dropFirst())?.upperBound else { return json }
    var json = json
    json.insert(contentsOf: siblings, at: end)
    json.insert(contentsOf: payload, at: end - 2)
    return json
  }
}
