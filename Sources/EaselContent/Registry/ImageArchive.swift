internal import EaselModel
internal import EaselHostPlan
internal import FoundationEssentials

/// Creates an OCI image layout as a tar archive (POSIX ustar) before its blobs are fetched.
///
/// No library does this: the position of every byte must be known before the first blob is fetched, so that a download
/// can resume.
struct ImageArchive {
  private var parts: [FilePart] = []
  /// The bytes after the last part.
  private var pending: [UInt8] = []

  init(reference: ImageReference, top: ImageManifest.Descriptor) {
    struct Index: Encodable {
      var schemaVersion = 2
      var manifests: [ImageManifest.Descriptor]
    }
    var top = top
    // The first is containerd's name of the image, the second that of the OCI layout.
    top.annotations = [
      "io.containerd.image.name": "\(reference)", "org.opencontainers.image.ref.name": reference.version,
    ]
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    add("oci-layout", Array(#"{"imageLayoutVersion":"1.0.0"}"#.utf8))
    add("index.json", (try? encoder.encode(Index(manifests: [top]))).map(Array.init) ?? [])
  }

  /// A blob with known bytes.
  mutating func add(_ bytes: [UInt8]) { add("blobs/sha256/" + SHA256.hex(bytes), bytes) }

  /// A blob that is fetched later.
  mutating func add(_ blob: FilePart.Stream, size: Int64) {
    pending += Self.header("blobs/sha256/" + blob.sha256, size)
    parts += [.bytes(pending), .stream(blob)]
    pending = Self.padding(size)
  }

  mutating func finish() -> [FilePart] { parts + [.bytes(pending + [UInt8](repeating: 0, count: 1024))] }

  private mutating func add(_ name: String, _ bytes: [UInt8]) {
    pending += Self.header(name, Int64(bytes.count)) + bytes + Self.padding(Int64(bytes.count))
  }

  static func padding(_ size: Int64) -> [UInt8] { [UInt8](repeating: 0, count: Int((512 - size % 512) % 512)) }

  /// A file owned by root, readable by all, without a time; a folder if its name ends with a slash.
  static func header(_ name: String, _ size: Int64, mode: Int64 = 0o644) -> [UInt8] {
    var header = [UInt8](repeating: 0, count: 512)
    func put(_ text: String, at offset: Int) {
      for (index, byte) in text.utf8.enumerated() { header[offset + index] = byte }
    }
    func octal(_ number: Int64, _ digits: Int) -> String {
      let text = String(number, radix: 8)
      return String(repeating: "0", count: max(0, digits - text.count)) + text
    }
    put(name, at: 0)
    put(octal(mode, 7), at: 100)
    put(octal(0, 7), at: 108)
    put(octal(0, 7), at: 116)
    put(octal(size, 11), at: 124)
    put(octal(0, 11), at: 136)
    put("        ", at: 148)
    put(name.hasSuffix("/") ? "5" : "0", at: 156)
    put("ustar\u{0}00", at: 257)
    put(octal(header.reduce(0) { $0 + Int64($1) }, 6) + "\u{0} ", at: 148)
    return header
  }
}
