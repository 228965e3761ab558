import EaselContent
import EaselFiles
import EaselModel
import EaselYAML
import FoundationEssentials

/// appliance.yaml: what an image consists of. Paths are relative to its folder.
package struct ApplianceDefinition: Decodable, Sendable, Equatable {
  package static let fileName = "appliance.yaml"

  package var name: String
  package var version: Int
  package var kubernetes: String
  package var keys: String
  package var packages: [String]?
  package var profile: String?
  package var images: [String]?
  package var content: [String]?
  package var sshKeys: [String]?
  package var shell: Bool?
  /// The package of the kernel.
  package var kernel: String?
  /// Whether the image has firmware for network cards, and microcode.
  package var firmware: Bool?
  package var kernelOptions: [String]?
  /// Seconds that an image on trial has to become healthy.
  package var healthTimeout: Int?
  /// The layout until a box gets another one.
  package var keyboard: PlainText?
  /// A mirror of Debian.
  package var mirror: String?

  package var reference: OSImage.Reference { OSImage.Reference(name: name, version: version) }

  /// - Throws: all that is wrong with it, as one error.
  package static func read(folder: String) throws -> ApplianceDefinition {
    let file = "\(folder)/\(fileName)"
    guard let data = try InputFile.read(file) else {
      throw EaselError(
        .notFound, .definitionNotFound, "there is no \(fileName) in \(folder)",
        advice: "create one with: \(easel: "appliance init NAME")")
    }
    guard var definition = try YAMLReader.value(Self.self, bytes: data, file: file) else {
      throw EaselError(.usage, .invalidDefinition, "the file is empty", file: file)
    }
    if let problem = EaselError.all(definition.problems(file: file)) { throw problem }
    func absolute(_ path: String) -> String {
      path.hasPrefix("/") || path.hasPrefix("~") ? OperatorFile.absolute(path) : "\(folder)/\(path)"
    }
    (definition.keys, definition.profile) = (absolute(definition.keys), definition.profile.map(absolute))
    definition.content = definition.content?.map(absolute)
    return definition
  }

  /// Its texts become lines of configuration files, so each must be one word of a known form.
  private func problems(file: String) -> [EaselError] {
    var found: [EaselError] = []
    func check(_ isValid: Bool, _ field: String, _ message: @autoclosure () -> String) {
      if !isValid { found.append(EaselError(.usage, .invalidDefinition, message(), field: field, file: file)) }
    }
    func isWord(_ text: String, with signs: String) -> Bool {
      !text.isEmpty && !text.hasPrefix("-")
        && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || signs.contains($0)) }
    }
    let nameProblem = OSImage.Reference.nameProblem(name)
    check(nameProblem == nil, "name", "\"\(name)\" is not a name such as shop-os: \(nameProblem ?? "")")
    check(OSImage.Reference.versions.contains(version), "version", "the version is a whole number from 1 to 999999999")
    let minor = (try? VersionWish(kubernetes))?.minor ?? 0
    let newest = KubernetesMinor.known.last?.number ?? 31
    check((31...newest).contains(minor), "kubernetes", "\"\(kubernetes)\" is not a version from v1.31 to v1.\(newest)")
    for (field, names) in [("packages", packages ?? []), ("kernel", kernel.map { [$0] } ?? [])] {
      for name in names {
        check(isWord(name, with: "+-.=:~"), field, "\"\(name)\" is not the name of one Debian package")
      }
    }
    for option in kernelOptions ?? [] {
      check(isWord(option, with: "+-._=:,/"), "kernelOptions", "\"\(option)\" is not one option such as intel_iommu=on")
    }
    for image in images ?? [] {
      check((try? ImageReference(image)) != nil, "images", "\"\(image)\" is not a container image")
    }
    for key in sshKeys ?? [] {
      check(
        Self.publicKey(key) != nil, "sshKeys", "an entry is not the text of a public key, such as: ssh-ed25519 AAAA...")
    }
    check((30...3600).contains(healthTimeout ?? 600), "healthTimeout", "the timeout is 30 to 3600 seconds")
    if let problem = keyboard.flatMap({ KeyboardLayout.problem($0.text) }) { check(false, "keyboard", problem) }
    if let mirror {
      check(
        WebAddress(mirror) != nil && isWord(mirror, with: "+-._:/~"), "mirror",
        "\"\(mirror)\" is not an http or https address")
    }
    return found
  }

  /// Type and key of a line of a .pub file, without its comment.
  static func publicKey(_ line: String) -> String? {
    let words = line.split(whereSeparator: \.isWhitespace).map(String.init)
    guard words.count >= 2, let blob = Data(base64Encoded: words[1]), blob.dropFirst(4).starts(with: words[0].utf8)
    else { return nil }
    return "\(words[0]) \(words[1])"
  }

  /// Writes a new definition with its keys; keys of that name that exist are used.
  ///
  /// - Returns: whether the keys are new.
  package static func create(folder: String, keys: String) throws -> Bool {
    let name = String(folder.split(separator: "/").last ?? "")
    if let problem = OSImage.Reference.nameProblem(name) {
      throw EaselError(
        .usage, .invalidName, "\"\(name)\" is not an image's name: \(problem)",
        advice: "use up to 40 lower-case letters, digits and \"-\", such as shop-os")
    }
    guard !TextFile.exists("\(folder)/\(fileName)") else {
      throw EaselError(
        .conflict, .definitionExists, "\(folder)/\(fileName) already exists", advice: "edit it, or choose another name"
      )
    }
    let isNew = try ApplianceKeys(folder: keys).ensure(name: name, outside: folder)
    let minor = VersionTable.current.defaultMinor - 1
    try makeFolder(folder + "/files")
    let text = ApplianceAssets.text(fileName).replacing("{name}", with: name).replacing(
      "{kubernetes}", with: "v1.\(minor)")
    try TextFile.write(text.replacing("{keys}", with: JSON.string(keys).text), to: "\(folder)/\(fileName)")
    return isNew
  }
}
