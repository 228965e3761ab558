import EaselModel
import EaselYAML

/// What a definition adds to the configuration in assets/appliance.
extension ApplianceDefinition {
  /// For the wired network cards of small computers and servers, and for both makers of processors.
  static let firmwarePackages = [
    "firmware-linux-free", "firmware-realtek", "firmware-bnx2", "firmware-bnx2x", "firmware-qlogic",
    "firmware-intel-misc",
    "firmware-misc-nonfree", "intel-microcode", "amd64-microcode",
  ]

  /// mkosi's directory: the text and mode of each file.
  package func configuration(kubernetes version: KubernetesVersion) -> [String: (text: String, mode: UInt32)] {
    var files = ApplianceAssets.configuration.mapValues { (text: $0, mode: UInt32(0o644)) }
    for (path, text) in ApplianceAssets.all where path.hasPrefix("box/") {
      let name = path == "box/common.sh" ? "common.sh" : path.dropFirst(4).dropLast(3)
      files["mkosi.extra/usr/lib/easel/\(name)"] = (text, 0o755)
    }
    files["mkosi.postinst.chroot"] = (ApplianceAssets.text("forge/postinst.sh"), 0o755)
    let all = [kernel ?? "linux-image-amd64"] + (firmware == false ? [] : Self.firmwarePackages) + (packages ?? [])
    let command = shell == true ? "" : "restrict,pty,command=\"/usr/bin/easel box console --logged-in\" "
    let texts = [
      "mkosi.conf.d/definition.conf": """
      [Output]
      ImageId=\(name)
      ImageVersion=\(self.version)

      [Build]
      CacheDirectory=/forge/cache/\(name)

      [Content]
      Packages=\(all.joined(separator: ","))
      ExtraTrees=/forge/preload,/forge/files
      \((kernelOptions ?? []).map { "KernelCommandLine=\($0)\n" }.joined())
      """,
      "mkosi.sandbox/etc/apt/sources.list.d/mkosi.sources": sources,
      "mkosi.extra/usr/share/easel/os-release": """
      EASEL_CONTRACT=1
      EASEL_KUBERNETES=\(version)
      EASEL_HEALTH_TIMEOUT=\(healthTimeout ?? 600)
      EASEL_SHELL=\(shell == true ? "yes" : "no")
      EASEL_KEYBOARD=\(keyboard?.text ?? "us")

      """,
      "mkosi.extra/usr/share/easel/keyboards": ApplianceAssets.text("keyboards.txt"),
      "mkosi.extra/usr/share/easel/authorized_keys": (sshKeys ?? []).compactMap(Self.publicKey).map {
        command + $0 + "\n"
      }.joined(),
    ]
    return files.merging(texts.mapValues { ($0, 0o644) }) { $1 }
  }

  /// Mirrors have the security updates beside the archive, as Debian's own has.
  private var sources: String {
    let archive = (mirror ?? ForgeTools.defaultMirror).split(separator: "/", omittingEmptySubsequences: false)
    let base = archive.dropLast(archive.last == "" ? 1 : 0).joined(separator: "/")
    return [(base, "trixie trixie-updates"), (base + "-security", "trixie-security")].map { address, suites in
      """
      Types: deb
      URIs: \(address)
      Suites: \(suites)
      Components: main non-free-firmware
      Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg

      """
    }.joined(separator: "\n")
  }
}
