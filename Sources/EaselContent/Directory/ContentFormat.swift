internal import EaselModel
package import FoundationEssentials

/// The format version of `content.json`.
package enum ContentFormat {
  static let current = 2

  /// Call this before decoding: in a newer format, every other field can differ.
  ///
  /// - Throws: `NewerContent` (refused).
  package static func refuseNewer(_ data: Data, file: String) throws {
    struct Header: Decodable { var version: Int }
    guard let version = try? JSONDecoder().decode(Header.self, from: data).version, version > current else { return }
    throw EaselError(
      .refused, .newerContent, "the content index has version \(version), this Easel supports up to \(current)",
      advice: "use the newer Easel that wrote it", field: "version", file: file)
  }
}
