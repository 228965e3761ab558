import EaselContent
import EaselFiles
import EaselModel
import EaselPlans

/// Tests an image against the contract in docs/reference/appliance-image.md. It runs programs of the image.
package struct ImageCheck: Codable, Sendable {
  package struct Rule: Codable, Sendable {
    package var rule: String
    package var passed: Bool
  }

  package var rules: [Rule] = []
  /// Nil if its os-release does not say.
  package var image: OSImage.Reference?
  package var kubernetesVersion: KubernetesVersion?

  package var passed: Bool { !rules.isEmpty && rules.allSatisfy(\.passed) }

  /// - Parameters:
  ///   - folder: with boot.efi, root.raw and verity.raw; or a content folder, whose newest image is taken.
  ///   - content: a content folder that gets the image if it passes.
  package init(folder: String, addingTo content: String?, cache: String, progress: @escaping @Sendable (String) -> Void)
    throws
  {
    let files = try Self.files(in: folder)
    let tools = try ForgeTools(cache: cache, mirror: ForgeTools.defaultMirror, progress: progress)
    let work = cache + "/check"
    try Program.run(["rm", "-rf", work])
    defer { _ = try? Program.run(["rm", "-rf", work]) }
    try TextFile.write(ApplianceAssets.text("forge/check.sh"), to: work + "/check.sh", mode: 0o755)
    let copies = OSImageContent.fileNames.map { "\(work)/\($0)" }
    // Copies: the user's build may write into its files again.
    for (file, copy) in zip(files, copies) { try Program.run(["cp", "--reflink=auto", "--", file, copy]) }
    var release: [Substring: String] = [:]
    for line in try tools.run(["/forge/check.sh"], work: work, keys: work).split(separator: "\n") {
      let words = line.split(separator: "\t", maxSplits: 1)
      guard words.count == 2 else { continue }
      if words[0] != "release" {
        rules.append(Rule(rule: String(words[1]), passed: words[0] == "ok"))
      } else if let sign = words[1].firstIndex(of: "=") {
        release[words[1][..<sign]] = words[1][sign...].dropFirst().filter { $0 != "\"" }
      }
    }
    image = OSImage.Reference("\(release["IMAGE_ID"] ?? "")@\(release["IMAGE_VERSION"] ?? "")")
    kubernetesVersion = KubernetesVersion(release["EASEL_KUBERNETES"] ?? "")
    if passed, let content, let image, let kubernetesVersion {
      try OSImageContent.add(OSImage(image, kubernetesVersion: kubernetesVersion), files: copies, to: content)
    }
  }

  private static func files(in folder: String) throws -> [String] {
    let own = OSImageContent.fileNames.map { "\(folder)/\($0)" }
    guard let missing = own.first(where: { !TextFile.exists($0) }) else { return own }
    let index = (try? ContentDirectory(path: folder))?.index
    guard let newest = index?.osImages.max(by: { $0.reference.version < $1.reference.version }),
      let items = index?.files(of: newest.reference)
    else {
      throw EaselError(
        .notFound, .imageNotFound, "there is no \(missing)",
        advice: "give a folder with boot.efi, root.raw and verity.raw, or the output of easel appliance build")
    }
    return items.map { "\(folder)/\($0.path)" }
  }
}
