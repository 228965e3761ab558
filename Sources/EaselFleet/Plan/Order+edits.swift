import EaselModel
import EaselYAML

/// Mistakes in the files that have changed since an earlier order.
extension Order {
  private func edited(since earlier: Order?) -> [(path: String, bytes: [UInt8])] {
    files.filter { file in earlier?.files.contains { $0.path == file.path && $0.bytes == file.bytes } != true }
  }

  /// The fields of the site's own files that another of them overrides, a sentence each.
  func shadowedFields(since earlier: Order?) throws -> [String] {
    let own = files.filter { $0.path.hasPrefix("sites/\(site)/") && !$0.path.hasPrefix(overlayFolder) }.map(\.path)
    guard own.count > 1, earlier != nil else { return [] }
    let all = try layers().specs
    return try edited(since: earlier).filter { own.contains($0.path) }.flatMap { file in
      try ManifestLayers([file]).specs.flatMap { key, spec in
        spec.fieldPaths.filter { spec[path: $0] != all[key]?[path: $0] }.map { path in
          let name = file.path.dropFirst("sites/\(site)/".count)
          return "a later file of the site overrides \(key) \(path.joined(separator: ".")) of its \(name)"
        }
      }
    }.sorted()
  }

  /// A half-written `pools:` would remove all workers.
  func unfinishedPools(since earlier: Order?) throws -> [EaselError] {
    try edited(since: earlier).filter { $0.bytes.firstRange(of: "pools".utf8) != nil }.flatMap { file in
      try YAMLReader.documents(bytes: file.bytes, file: file.path).compactMap { document in
        guard let pools = document.root["spec"]?.fields.first(where: { $0.key == "pools" })?.value, pools.json == .null
        else { return nil }
        return EaselError(
          .refused, .missingValue, "pools has no value, which would remove all workers",
          advice: "list the pools, or write pools: [] for none", file: file.path, line: pools.mark.line)
      }
    }
  }
}
