internal import EaselFiles
package import EaselModel
internal import EaselYAML
internal import FoundationEssentials

/// The packs that are built in, and those in the user's folders, which replace packs of the same name.
package struct PackLibrary: Sendable {
  package private(set) var packs: [Pack] = []
  /// The file of each pack that is not built in.
  package private(set) var files: [String: String] = [:]

  /// - Parameters:
  ///   - builtIn: the texts by file name.
  ///   - folders: later ones take precedence; one that does not exist is passed over.
  package init(builtIn: [String: [UInt8]], folders: [String]) throws {
    for (name, bytes) in builtIn { try add(bytes, file: name) }
    let ranges = VersionTable.builtIn.packs.merging(VersionTable.current.packs) { $1 }
    packs = packs.map { Self.completed($0, with: ranges) }
    for folder in folders {
      let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
      for name in names.sorted() where !name.hasPrefix(".") && (name.hasSuffix(".yaml") || name.hasSuffix(".yml")) {
        let file = "\(folder)/\(name)"
        guard let bytes = try InputFile.read(file) else {
          throw EaselError(.failed, .fileUnreadable, "it cannot be read", advice: "check its permissions", file: file)
        }
        if let name = try add(bytes, file: file) { files[name] = file }
      }
    }
    packs.sort { $0.name < $1.name }
  }

  package func pack(named name: String) throws -> Pack {
    if let pack = packs.first(where: { $0.name == name }) { return pack }
    throw EaselError(
      .notFound, .noSuchPack, "there is no pack \"\(name)\"",
      advice: suggestion(name, among: packs.map(\.name)) ?? "list them with: \(easel: "get packs")")
  }

  /// A built-in pack with the ranges of the version table, and with the earlier versions that it has.
  private static func completed(_ pack: Pack, with ranges: [String: String]) -> Pack {
    var pack = pack
    let prefix = "\(pack.name)@"
    pack.kubernetes = ranges[prefix + pack.versions[0]] ?? pack.kubernetes
    let keys = VersionTable.builtIn.packs.keys.filter { $0.hasPrefix(prefix) }
    for key in keys.sorted(by: NaturalOrder.precedes).reversed() {
      let version = String(key.dropFirst(prefix.count))
      guard version != pack.versions[0] else { continue }
      var differences = pack.differences ?? [:]
      differences[version, default: Pack.Differences()].kubernetes = ranges[key]
      pack.differences = differences
      pack.versions.append(version)
    }
    return pack
  }

  @discardableResult
  private mutating func add(_ bytes: [UInt8], file: String) throws -> String? {
    guard var pack = try YAMLReader.value(Pack.self, bytes: bytes, file: file) else { return nil }
    if pack.versions.isEmpty, let pin = VersionTable.current.pin(of: pack.name) { pack.versions = [pin] }
    func require(_ isValid: Bool, _ field: String, _ message: String) throws {
      if !isValid { throw EaselError(.usage, .invalidPack, message, field: field, file: file) }
    }
    try require(
      Syntax.labelProblem(pack.name, limit: 50) == nil, "name", "use up to 50 lower-case letters, digits and \"-\"")
    try require(pack.kind.isAddOn, "kind", "use network, storage or addon")
    try require(!pack.versions.isEmpty, "versions", "list at least one version")
    let ranges = [pack.kubernetes] + (pack.differences ?? [:]).values.map(\.kubernetes)
    try require(
      ranges.compactMap(\.self).allSatisfy { KubernetesMinors($0) != nil }, "kubernetes",
      "use a range such as v1.33-v1.35")
    try require(
      pack.chart != nil || pack.manifests?.isEmpty == false || pack.objects != nil, "chart",
      "give it a chart or manifests")
    try require(pack.chart != nil || pack.values == nil, "values", "values are only used with a chart")
    try require(pack.chart?.contains("://") ?? true || pack.repository != nil, "chart", "use a URL, or add repository")
    try require(
      pack.manifests?.allSatisfy { $0.contains("://") } ?? true, "manifests", "use URLs, or objects for a text")
    packs.removeAll { $0.name == pack.name }
    packs.append(pack)
    return pack.name
  }
}
