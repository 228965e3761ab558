import FoundationEssentials

/// A cluster's keys in the formats that kubeadm writes, made by OpenSSL once for all tests.
enum TestKeys {
  static let files = Result {
    let text = try Shell.sh(
      """
      cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT; mkdir -p pki/etcd
      for name in ca front-proxy-ca etcd/ca sa; do openssl genrsa -traditional -out pki/$name.key 1024; done
      for name in ca front-proxy-ca etcd/ca; do openssl req -x509 -key pki/$name.key -subj /CN=test -out pki/$name.crt; done
      openssl rsa -in pki/sa.key -pubout -out pki/sa.pub
      for file in $(find pki -type f); do echo "$file $(base64 -w 0 "$file")"; done
      """)
    return Dictionary(
      uniqueKeysWithValues: text.split(separator: "\n").map { line in
        let words = line.split(separator: " ").map(String.init)
        return (words[0], Array(Data(base64Encoded: words[1]) ?? Data()))
      })
  }

  static var kubeconfig: String {
    get throws { "certificate-authority-data: \(Data(try files.get()["pki/ca.crt"] ?? []).base64EncodedString())\n" }
  }

  static func write(_ files: [String: [UInt8]], to directory: String) throws {
    try FileManager.default.createDirectory(atPath: "\(directory)/pki/etcd", withIntermediateDirectories: true)
    for (name, bytes) in files { try Data(bytes).write(to: URL(filePath: "\(directory)/\(name)")) }
  }
}
