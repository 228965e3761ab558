internal import EaselHostPlan
package import EaselModel
package import EaselPlans

extension ContentIndex {
  /// The Go module of each program. Scanners find advisories by that.
  private static let modules: [(names: [String], module: String)] = [
    (["kubeadm", "kubelet", "kubectl"], "k8s.io/kubernetes"),
    (["containerd", "containerd-shim-runc-v2", "ctr"], "github.com/containerd/containerd"),
    (["runc"], "github.com/opencontainers/runc"), (["crictl"], "sigs.k8s.io/cri-tools"),
    (["etcdctl", "etcdutl"], "go.etcd.io/etcd"),
    (["helm"], "helm.sh/helm"), (["restic"], "github.com/restic/restic"),
  ]

  /// An SPDX 2.3 document with a package for each file. It names programs and images, not what is inside them.
  package func billOfMaterials(created: Timestamp) -> JSON {
    let sorted = items.sorted { $0.path < $1.path }
    let ids = sorted.indices.map { JSON.string("SPDXRef-Package-\($0 + 1)") }
    let packages = zip(sorted, ids).map { item, id -> JSON in
      var package: JSON = [
        "SPDXID": id,
        "name": .string(
          item.images.first.flatMap { try? ImageReference($0) }.map { "\($0.registry)/\($0.repository)" } ?? item.name),
        "packageFileName": .string(item.path), "filesAnalyzed": false,
        "downloadLocation": .string(
          item.source.flatMap { $0.hasPrefix("https://") ? $0.withoutLogin : nil } ?? "NOASSERTION"),
        "checksums": [["algorithm": "SHA256", "checksumValue": .string(item.sha256)]],
        "primaryPackagePurpose": .string(
          ["image": "CONTAINER", "binary": "APPLICATION", "cni": "APPLICATION", "os": "OPERATING_SYSTEM"][item.role]
            ?? "FILE"),
      ]
      let version =
        item.images.first.flatMap { try? ImageReference($0).version } ?? item.osImage?.description ?? item.version
      package["versionInfo"] = .string(version.isEmpty ? "sha256:\(item.sha256)" : version)
      package["supplier"] = .string(Self.supplier(of: item).map { "Organization: \($0)" } ?? "NOASSERTION")
      if let url = Self.packageURL(of: item) {
        package["externalRefs"] = [
          ["referenceCategory": "PACKAGE-MANAGER", "referenceType": "purl", "referenceLocator": .string(url)]
        ]
      }
      return package
    }
    let digest = SHA256.hex(sorted.map(\.sha256).joined().utf8)
    return [
      "spdxVersion": "SPDX-2.3", "dataLicense": "CC0-1.0", "SPDXID": "SPDXRef-DOCUMENT", "name": "easel-content",
      "documentNamespace": .string("https://easel.dev/spdx/content-\(digest)"),
      "creationInfo": ["created": .string(created.description.prefix(19) + "Z"), "creators": ["Tool: easel"]],
      "packages": .array(packages),
      "relationships": .array(
        ids.map { ["spdxElementId": "SPDXRef-DOCUMENT", "relationshipType": "DESCRIBES", "relatedSpdxElement": $0] }),
    ]
  }

  /// Who distributes it: the registry of an image, the project of a program, or the server that a file came from.
  private static func supplier(of item: Item) -> String? {
    if let image = item.images.first.flatMap({ try? ImageReference($0) }) { return image.registry }
    if item.role == "os" || item.name == "kubernetes-versions" { return "Easel" }
    return module(of: item) ?? item.source.flatMap { $0.contains("://") ? host(of: $0.withoutLogin) : nil }
  }

  private static func module(of item: Item) -> String? {
    if item.role == "cni" { return "github.com/containernetworking/plugins" }
    return item.role == "binary" ? modules.first { $0.names.contains(item.name) }?.module : nil
  }

  private static func packageURL(of item: Item) -> String? {
    if let image = item.images.first.flatMap({ try? ImageReference($0) }) {
      let digest = item.digest.map { "@" + $0.replacing(":", with: "%3A") } ?? ""
      return "pkg:oci/\(image.name)\(digest)?arch=\(item.arch)&repository_url=\(image.registry)/\(image.repository)"
        + (image.isDigest ? "" : "&tag=\(image.version)")
    }
    guard let module = module(of: item), let version = KubernetesVersion(item.version) else { return nil }
    let name = module.hasSuffix("/etcd") ? "\(module)/\(item.name)" : module
    return "pkg:golang/\(name)\(version.major > 1 ? "/v\(version.major)" : "")@\(version)"
  }
}
