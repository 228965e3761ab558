import EaselKube
import EaselModel
import FoundationEssentials

/// The fields that a layer leaves to other controllers. An object is applied with their current values: if they were left out,
/// server-side apply would delete those that nobody else has set yet.
struct IgnoredFields: Codable, Sendable {
  var fields: [IgnoredField] = []

  func cover(_ place: Place) -> Bool { fields.contains { $0.applies(toKind: place.kind.name, name: place.name) } }

  /// A field that the live object lacks keeps the layer's value.
  func merging(_ live: KubeObject, into desired: KubeObject) -> KubeObject {
    var json = desired.json
    if desired.kind == .secret {
      // It would replace the value in `data`.
      for (key, value) in json.stringData.object ?? [:] {
        json.data[key] = .string(Data((value.string ?? "").utf8).base64EncodedString())
      }
      json.stringData = .null
    }
    for field in fields where field.applies(toKind: desired.kind.name, name: desired.name) {
      if let path = field.segments { json = Self.copy(path[...], from: live.json, to: json) }
    }
    return KubeObject(json)
  }

  private static func copy(_ path: ArraySlice<String>, from live: JSON, to desired: JSON) -> JSON {
    guard let segment = path.first else { return live == .null ? desired : live }
    let rest = path.dropFirst()
    switch desired {
    case .array(let elements):
      let others = live.array ?? []
      return .array(
        elements.enumerated().map { index, element -> JSON in
          let name = element.name.string
          guard segment == "*" || segment == name || segment == String(index) else { return element }
          // Others can insert elements, so a name is the better key.
          let counterpart =
            name == nil ? others.dropFirst(index).first : others.first(where: { $0.name.string == name })
          return copy(rest, from: counterpart ?? .null, to: element)
        })
    case .object(var fields):
      for key in segment == "*" ? Array(fields.keys) : [segment] {
        let value = copy(rest, from: live[key], to: fields[key] ?? .null)
        if value != .null { fields[key] = value }
      }
      return .object(fields)
    default: return desired
    }
  }
}
