import EaselContent
import EaselFiles
import EaselHosts
import EaselModel
import EaselProcess
import FoundationEssentials

/// Builds an appliance image, its installer and its content. Blocks.
package struct Forge: Sendable {
  package static let defaultCache = "/var/cache/easel/forge"

  let definition: ApplianceDefinition
  let folder: String
  package var cache = defaultCache
  package var sources: Sources
  /// What the profile needs.
  package var profile = ProfileContent()
  package var buildsInstaller = true
  /// Also builds a disk on which the image is already installed.
  package var buildsDisk = false
  /// Installs the packages again, in their newest versions.
  package var refreshes = false
  package var progress: @Sendable (String) -> Void = { _ in }
  /// Runs a download and shows how far it is.
  package var transfer: @Sendable (Pull, _ folder: String) throws -> Void = { _ = try $0.run(to: $1) }

  package init(_ definition: ApplianceDefinition, folder: String, sources: Sources) {
    (self.definition, self.folder, self.sources) = (definition, folder, sources)
  }

  package struct Result: Codable, Sendable {
    package var image: OSImage.Reference
    package var kubernetesVersion: KubernetesVersion
    package var packageCount: Int
    /// The list of packages, the installers, and the installed disk with its certificate.
    package var files: [String]
    /// The public key that has signed the content.
    package var contentKey: String
  }

  var work: String { cache + "/build" }
  private var keys: ApplianceKeys { ApplianceKeys(folder: definition.keys) }

  package func build(to output: String) throws -> Result {
    try keys.requireComplete()
    let key = try Minisign.SecretKey(file: TextFile.read(keys.contentKey) ?? "") {
      throw EaselError(
        .usage, .invalidKey, "\(keys.contentKey) has a password", advice: "the forge needs a key without one")
    }
    try makeFolder(output)
    let tools = try ForgeTools(cache: cache, mirror: definition.mirror ?? ForgeTools.defaultMirror, progress: progress)
    let (version, content) = try gatherContent()
    let image = OSImage(definition.reference, kubernetesVersion: version)
    try preload(content, version: version, signedBy: key)
    try configure(version, contentKey: key.publicKey.text)

    let mkosi = ["mkosi", "--directory=/forge/config", refreshes ? "-ff" : "-f", "build"]
    try tools.run(mkosi, work: work, keys: keys.folder) { [progress] line in
      if line.hasPrefix("‣"), !line.contains(" size is ") { progress(String(line.dropFirst()).trimmed) }
    }
    let parts = ["image.efi", "image.root-x86-64.raw", "image.root-x86-64-verity.raw"].map { "\(work)/output/\($0)" }
    try requireFit(parts)

    let name = "\(definition.name)-\(definition.version)"
    let packages = try packageList()
    try TextFile.write(packages.map { $0 + "\n" }.joined(), to: "\(output)/\(name).packages.txt")
    progress(
      "Writing the content" + (buildsInstaller ? " and the installer" : "") + (buildsDisk ? " and the disk" : ""))
    let installers = try blocking {
      async let installers = onOwnThread { try buildInstaller(tools, named: name, in: output, signedBy: key) }
      try await onOwnThread {
        _ = try Carry(from: content).run(to: output)
        try OSImageContent.add(image, files: parts, to: output)
        try ContentDirectory(path: output).sign(with: key, at: .wallClock())
      }
      return try await installers
    }
    return Result(
      image: image.reference, kubernetesVersion: version, packageCount: packages.count,
      files: (["\(name).packages.txt"] + installers).map { "\(output)/\($0)" }, contentKey: key.publicKey.text)
  }

  private func configure(_ version: KubernetesVersion, contentKey: String) throws {
    let (config, extra) = (work + "/config", work + "/config/mkosi.extra")
    try Program.run(["rm", "-rf", config, work + "/files", work + "/output", work + "/workspace"])
    for name in ["files", "output", "workspace", "packages", "cache/\(definition.name)", "config/mkosi.extra/usr/bin"] {
      try makeFolder("\(work)/\(name)")
    }
    for (path, file) in definition.configuration(kubernetes: version) {
      try TextFile.write(file.text, to: "\(config)/\(path)", mode: file.mode)
    }
    try TextFile.write(ApplianceAssets.text("forge/installer.sh"), to: work + "/installer.sh", mode: 0o755)
    try TextFile.write(ApplianceAssets.text("box.yaml"), to: work + "/box.yaml")
    try TextFile.write(TextFile.read(keys.certificate) ?? "", to: extra + "/usr/share/easel/secure-boot.crt")
    try TextFile.write(contentKey + "\n", to: extra + "/usr/share/easel/content.pub")
    guard let agent = AgentBinary.path() else {
      throw EaselError(.failed, .agentBinaryMissing, "found no easel-agent beside \(ThisMachine.program())")
    }
    try Program.run(["install", "-m", "0755", ThisMachine.program(), extra + "/usr/bin/easel"])
    try Program.run(["install", "-m", "0755", agent, extra + "/usr/lib/easel/easel-agent"])
    for (source, target) in [
      (definition.profile, extra + "/usr/share/easel/profile"), (folder + "/files", work + "/files"),
    ] {
      guard let source, TextFile.exists(source) else { continue }
      try Program.run(["cp", "-RT", "--preserve=mode", "--", source, target])
      // A folder of the user's must not change the mode of /etc or /usr.
      try Program.run(["find", target, "-type", "d", "-exec", "chmod", "0755", "{}", "+"])
    }
  }

  private func requireFit(_ parts: [String]) throws {
    for (file, (name, mebibytes)) in zip(parts, [("kernel image", 300), ("root", 4096), ("verity partition", 64)]) {
      let size = try FileManager.default.attributesOfItem(atPath: file)[.size] as? UInt64 ?? 0
      guard size > mebibytes << 20 else { continue }
      throw EaselError(
        .refused, .imageTooLarge, "the \(name) has \(size >> 20) MiB, and a box has room for \(mebibytes)",
        advice: "preload less: a site also takes content from a stick")
    }
  }

  /// `NAME VERSION`, sorted.
  private func packageList() throws -> [String] {
    struct Manifest: Decodable {
      struct Package: Decodable { var name, version: String }
      var packages: [Package]
    }
    let text = TextFile.read(work + "/output/image.manifest") ?? ""
    return try Manifest(json: Array(text.utf8)).packages.map { "\($0.name) \($0.version)" }
      .sorted()
  }

  /// The installers are not in content.json: no site needs a copy of them.
  private func buildInstaller(
    _ tools: ForgeTools, named name: String, in output: String, signedBy key: Minisign.SecretKey
  )
    throws -> [String]
  {
    let kinds = (buildsInstaller ? ["installer"] : []) + (buildsDisk ? ["disk"] : [])
    let endings = (buildsInstaller ? ["iso", "raw"] : []) + (buildsDisk ? ["disk.raw", "cer"] : [])
    guard !kinds.isEmpty else { return [] }
    let sums = try tools.run(["/forge/installer.sh"] + kinds, work: work, keys: keys.folder).split(separator: "\n")
      .suffix(endings.count).map { $0.replacing("installer", with: name) + "\n" }.joined()
    for ending in endings {
      // mv keeps the disk's holes, also between file systems.
      try Program.run(["mv", "-fT", "--", "\(work)/output/installer.\(ending)", "\(output)/\(name).\(ending)"])
      try Program.run(["sync", "--", "\(output)/\(name).\(ending)"])
    }
    try TextFile.write(sums, to: "\(output)/\(name).sha256")
    try TextFile.write(
      key.sign(Array(sums.utf8), trustedComment: "file:\(name).sha256"), to: "\(output)/\(name).sha256.minisig")
    return endings.map { "\(name).\($0)" }
  }
}
