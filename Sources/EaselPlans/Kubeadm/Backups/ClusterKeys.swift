internal import EaselHostPlan
internal import EaselModel

/// The keys and files that a cluster needs beside its etcd. A backup requires and saves them, and a restore puts them back.
package enum ClusterKeys {
  static let pairs = MemberDeclaration.keyPairs

  package static let files = pairs.flatMap { [$0.publicKey, $0.privateKey] }

  /// What is missing, unreadable or mismatched in the files of an archive; empty if a cluster can be restored with them.
  package static func problems(in archive: [String: [UInt8]]) -> [String] {
    let external = String(decoding: archive[MemberDeclaration.externalKeyList] ?? [], as: UTF8.self).split(
      separator: "\n")
    return pairs.flatMap { publicName, privateName -> [String] in
      guard let publicFile = archive[publicName], let privateFile = archive[privateName] else {
        return [publicName, privateName].filter { archive[$0] == nil && !external.contains($0[...]) }.map {
          "\($0) is missing"
        }
      }
      let publicKeys = KeyFile.publicKeys(in: publicFile)
      guard !publicKeys.isEmpty else { return ["\(publicName) is damaged"] }
      guard let privateKey = KeyFile.PrivateKey(privateFile) else { return ["\(privateName) is damaged"] }
      return publicKeys.contains(where: privateKey.matches) ? [] : ["\(privateName) does not match \(publicName)"]
    }
  }

  /// The files on a control plane's host that the API server's flags name, such as the keys for encryption at rest. Logs and
  /// directories are left out.
  static func files(of server: Cluster.Settings.APIServer) -> [(flag: String, path: String)] {
    let pki = "/etc/kubernetes/pki"
    let mounts = (server.extraVolumes.map { ($0.mountPath, $0.hostPath) } + [(pki, pki)])
      .map { (inside: $0.0.split(separator: "/"), outside: $0.1.split(separator: "/")) }
    return server.extraArgs.sorted(by: <).compactMap { flag, value in
      let parts = value.split(separator: "/")
      guard value.hasPrefix("/"), !parts.contains(".."),
        !["-path", "-dir", "log-file"].contains(where: flag.hasSuffix),
        let mount = mounts.filter({ parts.starts(with: $0.inside) }).max(by: { $0.inside.count < $1.inside.count })
      else { return nil }
      return (flag, "/" + (mount.outside + parts.dropFirst(mount.inside.count)).joined(separator: "/"))
    }
  }
}
