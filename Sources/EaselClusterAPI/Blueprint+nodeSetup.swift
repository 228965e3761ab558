internal import EaselModel
internal import FoundationEssentials

/// The registry and the proxy of all machines. The paths are those of images that Kubernetes' image-builder makes.
extension Blueprint {
  private static let registries = "/etc/containerd/certs.d"

  var setupFiles: [JSON] {
    var files: [(path: String, text: String)] = []
    // A new version of the layer replaces the machines, also if the image keeps its name.
    if let layer = spec.infrastructure?.osLayer { files.append(("/etc/easel-os-layer", layer + "\n")) }
    if let registry = RegistryAddress(text("imageRegistry")) {
      let authority = "\(Self.registries)/_default/ca.pem"
      func table(_ path: String) -> String {
        "[host.\"\(registry.origin)/v2\(path)\"]\ncapabilities = [\"pull\", \"resolve\"]\noverride_path = true\n"
          + (has("registryCA") ? "ca = \"\(authority)\"\n" : "")
      }
      if has("registryCA") { files.append((authority, text("registryCA"))) }
      files.append(("\(Self.registries)/_default/hosts.toml", table(registry.path)))
      // The names of its own images have the path already.
      files.append(("\(Self.registries)/\(registry.host)/hosts.toml", table("")))
    }
    if has("proxy") {
      let direct =
        ["localhost", "127.0.0.1", ".svc", ".cluster.local", spec.network.podCIDR, spec.network.serviceCIDR]
        + list("noProxy")
      let variables = [
        "HTTP_PROXY=\(text("proxy"))", "HTTPS_PROXY=\(text("proxy"))", "NO_PROXY=\(direct.joined(separator: ","))",
      ]
      // systemd expands specifiers that start with a percent sign.
      let lines = variables.map { "Environment=\(JSON.string($0.replacing("%", with: "%%")).text)\n" }
      files.append(("/etc/systemd/system/containerd.service.d/easel-proxy.conf", "[Service]\n" + lines.joined()))
    }
    return files.map { Self.file($0.path, $0.text) }
  }

  /// In base64, because cloud-init reads the configuration as a Jinja template.
  static func file(_ path: String, _ text: String, mode: String = "0644") -> JSON {
    [
      "path": .string(path), "owner": "root:root", "permissions": .string(mode), "encoding": "base64",
      "content": .string(Data(text.utf8).base64EncodedString()),
    ]
  }

  var setupCommands: [String] { has("proxy") ? ["systemctl daemon-reload", "systemctl restart containerd"] : [] }
}
