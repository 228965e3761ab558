/// Resolves names in a vCenter as govmomi's `find.Finder` does for the provider.
///
/// A name is searched at any depth and must be unique. A path is absolute, or relative to the datacenter's folder for the type; for a
/// folder, to the datacenter itself.
struct VSphereInventory {
  struct Object {
    var type: String
    var name: String
    var parent: String
    var isTemplate = false
  }

  private let entries: [(id: String, object: Object, path: [String])]

  /// - Parameter objects: by their IDs.
  init(_ objects: [String: Object]) {
    entries = objects.map { id, object in
      let ancestors = sequence(first: object) { objects[$0.parent] }.prefix(64).filter { !$0.parent.isEmpty }
      return (id, object, ancestors.map(\.name).reversed())
    }
  }

  /// The absolute paths of all that a value can mean.
  func find(_ type: String, _ value: String, in datacenter: String) -> [String] {
    paths(type, value, in: datacenter).map(Self.absolute).sorted()
  }

  /// For each object that a field can name, the shortest value that means only it.
  func choices(_ type: String, in datacenter: String) -> [String] {
    guard let root = root(for: type, in: datacenter) else { return [] }
    let top = type == "Folder" ? root + ["vm"] : root
    let below = entries.filter { $0.object.type == type && $0.path.starts(with: root) }
    let namesakes = Dictionary(grouping: below, by: \.object.name)
    return below.filter {
      $0.path.starts(with: top) && $0.path != top && (type != "VirtualMachine" || $0.object.isTemplate)
    }.map { entry in
      let relative = entry.path.dropFirst(top.count)
      if relative.count > 1, top == root, type != "Datacenter" { return relative.joined(separator: "/") }
      return namesakes[entry.object.name]?.count == 1 ? entry.object.name : Self.absolute(entry.path)
    }
  }

  private static func absolute(_ path: [String]) -> String { path.map { "/" + $0 }.joined() }

  private func root(for type: String, in datacenter: String) -> [String]? {
    if type == "Datacenter" { return [] }
    let found = paths("Datacenter", datacenter, in: "")
    let folder = ["VirtualMachine": "vm", "ResourcePool": "host", "Datastore": "datastore", "Network": "network"][type]
    return found.count == 1 ? found[0] + [folder].compactMap(\.self) : nil
  }

  private func paths(_ type: String, _ value: String, in datacenter: String) -> [[String]] {
    guard let root = root(for: type, in: datacenter) else { return [] }
    let pattern = (value.hasPrefix("/") ? [] : root) + value.split(separator: "/").filter { $0 != "." }.map(String.init)
    return entries.filter { id, object, path in
      guard object.type == type else { return false }
      if value.contains("/") {
        return path.count == pattern.count && zip(path, pattern).allSatisfy { $0.matches(wildcard: $1) }
      }
      return value == id || value.hasSuffix(":\(id)") || path.starts(with: root) && object.name.matches(wildcard: value)
    }.map(\.path)
  }
}
