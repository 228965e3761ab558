internal import FoundationEssentials

/// The needed parts of OCI and Docker manifests.
struct ImageManifest: Decodable {
  struct Descriptor: Codable, Hashable {
    struct Platform: Codable, Hashable {
      var architecture: String
      var os: String
      var variant: String?

      /// Whether containerd on any processor of an architecture takes it.
      func isBaseline(of arch: String) -> Bool {
        os == "linux" && architecture == arch && ["", "v1", "v8"].contains(variant ?? "")
      }
    }

    var mediaType: String?
    var digest: String
    var size: Int64
    var platform: Platform?
    var annotations: [String: String]?

    /// The hexadecimal digits; nil if the algorithm is not SHA-256.
    var sha256: String? {
      let digits = digest.dropFirst("sha256:".count)
      let isPlain = digits.utf8.count == 64 && digits.allSatisfy { $0.isHexDigit && !$0.isUppercase }
      return digest.hasPrefix("sha256:") && isPlain ? String(digits) : nil
    }
  }

  var mediaType: String?
  /// Of an index: one for each platform.
  var manifests: [Descriptor]?
  /// Of an image for one platform.
  var config: Descriptor?
  var layers: [Descriptor]?
}
