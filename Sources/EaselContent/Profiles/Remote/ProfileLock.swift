internal import EaselModel
internal import EaselYAML

/// `profile.lock`: the digests of what a profile names by address, as it was fetched first.
struct ProfileLock {
  static let fileName = "profile.lock"

  private struct File: Codable {
    struct Entry: Codable {
      var source: String
      var sha256: PlainText
    }

    var sources: [Entry]?
  }

  private var locked: [String: String] = [:]
  private var used: [String: String] = [:]

  init() {}

  init(bytes: [UInt8], file: String) throws {
    for entry in try YAMLReader.value(File.self, bytes: bytes, file: file)?.sources ?? [] {
      guard entry.sha256.text.utf8.count == 64, entry.sha256.text.allSatisfy(\.isHexDigit) else {
        throw EaselError(
          .usage, .invalidLock, "the digest of \(entry.source) is not 64 hexadecimal digits",
          advice: "restore the file, or remove the entry", file: file)
      }
      locked[entry.source] = entry.sha256.text.lowercased()
    }
  }

  func digest(of source: RemoteSource) -> String? { used[source.key] ?? locked[source.key] }

  mutating func record(_ source: RemoteSource, sha256: String) { used[source.key] = sha256 }

  var isChanged: Bool { used != locked }

  /// The file with the sources that were recorded.
  func bytes() throws -> [UInt8] {
    let entries = used.sorted { $0.key < $1.key }.map { File.Entry(source: $0.key, sha256: PlainText($0.value)) }
    let header =
      "# Written by easel; keep it with profile.yaml. Remove an entry to accept another file from its source.\n"
    return Array((header + (try ManifestWriter.yaml(value: File(sources: entries)))).utf8)
  }
}
