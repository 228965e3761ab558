import EaselModel
import EaselYAML
import FoundationEssentials

extension String {
  /// The words of YAML, JSON or TOML without quotes and comments, also where the text is malformed.
  var words: [Substring] {
    utf8.split { $0 == 10 || $0 == 13 }.flatMap { line in
      line.split { $0 <= 32 || $0 > 126 || "\"',{}[]".utf8.contains($0) }.map(Substring.init).prefix {
        !$0.hasPrefix("#")
      }
    }
  }

  /// Of an encryption configuration. A name begins with that of its provider.
  var encryptionKeys: [(name: String, secret: String)] {
    EncryptionConfiguration(Array(utf8)).keys.map { ("\($0.provider)/\($0.name)", $0.secret) }
  }

  /// The base64 of each complete block.
  var pemBlocks: Set<String> {
    var blocks: Set<String> = []
    var body: [UInt8] = []
    for line in utf8.split(whereSeparator: { $0 == 10 || $0 == 13 }) {
      if line.starts(with: "-----END ".utf8), !body.isEmpty { blocks.insert(String(decoding: body, as: UTF8.self)) }
      if line.contains(UInt8(ascii: "-")) { body = [] } else { body += line.filter { $0 > 32 } }
    }
    return blocks.filter { Data(base64Encoded: $0) != nil }
  }

  /// By the last part of each image's name. kubeadm's own record counts as the image "Kubernetes".
  var imageVersions: [String: KubernetesVersion] {
    var versions: [String: KubernetesVersion] = [:]
    let words = words.filter { $0 != ":" }
    for (key, value) in zip(words, words.dropFirst()) {
      let field = key.split { $0 == "." || $0 == ":" }.last
      let parts = (value.prefix { $0 != "@" }.split(separator: "/").last ?? "").split(separator: ":")
      if field == "kubernetesVersion" { versions["Kubernetes"] = KubernetesVersion(release: value) }
      if field == "image", parts.count == 2 { versions[String(parts[0])] = KubernetesVersion(release: parts[1]) }
    }
    return versions
  }
}
