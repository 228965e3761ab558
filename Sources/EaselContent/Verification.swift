internal import EaselFiles
internal import EaselHostPlan
internal import EaselModel
package import EaselPlans

/// Verifies every file of a content directory against its digest.
package struct Verification: Codable, Sendable {
  package struct Fault: Codable, Sendable {
    package var path: String
    package var source: String?
    /// The errors.
    package var reason: String
  }

  package var files: Int
  package var size: Int64
  package var faults: [Fault]

  package init(_ directory: ContentDirectory, progress: Progress, tick: @escaping @Sendable () -> Void) throws {
    let items = directory.index.items
    size = items.reduce(0) { $0 + $1.size }
    files = items.count
    progress.expect(size)
    faults = try OwnThreads(count: 2, tick: tick).map(items) { item -> Fault? in
      progress.begin(item.title)
      defer { progress.end(item.title) }
      func fault(_ reason: String) -> Fault { Fault(path: item.path, source: item.source, reason: reason) }
      do {
        let (digest, size) = try Self.digest(of: "\(directory.path)/\(item.path)") { progress.add($0) }
        if size != item.size { return fault("it has \(size) bytes, expected \(item.size)") }
        return digest == item.sha256 ? nil : fault("its SHA-256 is \(digest), expected \(item.sha256)")
      } catch let error as EaselError { return fault(error.message) }
    }.compactMap { $0 }
  }

  package static func digest(of path: String, onRead: (Int64) -> Void = { _ in }) throws -> (
    sha256: String, size: Int64
  ) {
    var (hash, size) = (SHA256(), Int64(0))
    try OpenFile(reading: path).read(from: 0) { bytes in
      hash.update(bytes)
      size += Int64(bytes.count)
      onRead(Int64(bytes.count))
    }
    return (hash.finishHex(), size)
  }
}

extension ContentIndex {
  /// Whether all its files are in a folder with the right size, and a summary.
  package func checkSizes(in folder: String) -> (isWhole: Bool, summary: String) {
    let missing = items.filter { !$0.isThere(in: folder) }.prefix(5).map(\.path)
    let versions =
      kubernetesVersions.isEmpty ? "no Kubernetes" : "Kubernetes \(kubernetesVersions.joined(separator: ", "))"
    return missing.isEmpty
      ? (true, "\(folder): \(items.count) files, \(versions)")
      : (false, "\(folder): missing or of another size: \(missing.joined(separator: ", "))")
  }
}
