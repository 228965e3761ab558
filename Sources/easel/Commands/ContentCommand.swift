import EaselClusterAPI
import EaselContent
import EaselFiles
import EaselSite
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import FoundationEssentials

private let directoryArgument = ArgumentDefinition(
  name: "DIR", help: "The content folder (default: the site's)", required: false, completes: .files)
private let architecture = OptionDefinition.value(
  "arch", "ARCH", "amd64, arm64 ...; can be repeated", repeats: true,
  choices: ["amd64", "arm64", "ppc64le", "s390x"])

private let imageOptions: [OptionDefinition] = [
  .value("image", "IMAGE", "An additional image, for clusters that list it; can be repeated", repeats: true),
  .flag("virtual-ip", "Also kube-vip, for clusters with a virtual IP"),
]

let contentCommand = CommandDefinition(
  name: "content", summary: "Fetch, copy, verify and sign what Kubernetes needs",
  discussion:
    "Content is a folder with Kubernetes binaries and images, listed in content.json with their digests. Fetch it where\n"
    + "there is a network, copy it on any medium, and add it to a site without one. See docs/content.md.",
  subcommands: [
    CommandDefinition(
      name: "pull", summary: "Fetch everything that a Kubernetes version or a management cluster needs",
      discussion: "Repeat an interrupted pull to resume it.",
      arguments: [
        ArgumentDefinition(
          name: "VERSION", help: "v1.35 for its newest patch, or v1.35.6", required: false, repeats: true)
      ],
      options: [
        .value("to", "DIR", "The folder to fill (default: the site's)", completes: .files),
        .value("from", "VERSION", "With --to-version: every version on the upgrade path from here"),
        .value("to-version", "VERSION", "The last version of the upgrade path"),
        .value("for", "FILE", "Only what a site is missing, from its \"easel content wanted\"", completes: .files),
        architecture,
        imageOptions[0], imageOptions[1],
        .value(
          "profile", "DIR",
          "Also a profile's charts and images, and helm; or by name one of the site's, or a built-in one such as aws-default",
          repeats: true, completes: .files),
        variableOptions[0],
        .value(
          "provider", "ENVIRONMENT", "Also what a management cluster for an environment needs, such as aws",
          repeats: true,
          choices: Environment.all.map(\.name)),
        ipamOption,
        .value(
          "sources", "FILE", "Mirrors and tool versions (default: sources.yaml in ~/.config/easel or /etc/easel)",
          completes: .files),
      ], formats: OutputFormat.structures, run: pullContent),
    contentPushCommand,
    CommandDefinition(
      name: "wanted", summary: "List what this site needs and has, for: easel content pull --for",
      options: [
        .value("version", "VERSION", "v1.36, or v1.36.1; can be repeated", repeats: true),
        .value("from", "VERSION", "Every version on the upgrade path from here to --version"), architecture,
        .value(
          "profile", "NAME[@VERSION]", "Also the images of a profile that no cluster uses yet", repeats: true,
          completes: .profiles),
        variableOptions[0],
      ] + imageOptions, formats: [.json], run: printWanted),
    CommandDefinition(
      name: "add", summary: "Copy a folder's content into the site's",
      arguments: [
        ArgumentDefinition(name: "DIR", help: "The folder to copy from, such as /media/stick", completes: .files)
      ],
      options: [.value("to", "DIR", "The folder to copy to (default: the site's)", completes: .files)],
      formats: OutputFormat.structures, run: add),
    CommandDefinition(
      name: "list", summary: "List the contents of a folder", arguments: [directoryArgument],
      formats: OutputFormat.structures, run: list),
    CommandDefinition(
      name: "verify", summary: "Verify all files against their digests",
      arguments: [directoryArgument],
      options: [.value("key", "KEY", "The public key that must have signed it, or its file", completes: .files)],
      formats: OutputFormat.structures, run: verify),
    CommandDefinition(
      name: "remove", summary: "Remove a Kubernetes version and the files that only it needs, or a system image",
      arguments: [ArgumentDefinition(name: "VERSION", help: "Such as v1.34.2, or shop-os@1"), directoryArgument],
      run: remove),
    CommandDefinition(
      name: "keygen", summary: "Create a key to sign content with",
      arguments: [
        ArgumentDefinition(name: "FILE", help: "The secret key; the public one becomes FILE.pub", completes: .files)
      ],
      options: [.flag("no-password", "Do not encrypt the secret key")], run: makeKey),
    CommandDefinition(
      name: "sign", summary: "Sign a folder's index, and with it all files that it lists",
      arguments: [directoryArgument],
      options: [.value("key", "FILE", "The secret key, of easel or minisign", completes: .files)], run: sign),
    trustCommand,
  ])

/// Whose content the site takes.
private let trustCommand = CommandDefinition(
  name: "trust", summary: "Manage the keys whose content this site accepts; without keys it accepts any",
  subcommands: [
    CommandDefinition(
      name: "add", summary: "Trust a key",
      arguments: [ArgumentDefinition(name: "KEY", help: "A public key, or its file", completes: .files)],
      options: [.value("name", "NAME", "Its name; an existing key of that name is replaced (default: the key's id)")]
    ) { invocation in
      let key = try publicKey(invocation.arguments[0])
      let name = invocation.value("name") ?? key.id
      try changeTrust(invocation) { trust in
        trust.keys.removeAll { $0.name == name || $0.key == key.text }
        trust.keys.append(TrustList.Key(name: name, key: key.text))
      }
      Terminal.out("content signed with \(name) is accepted")
    },
    CommandDefinition(
      name: "remove", summary: "Stop trusting a key",
      arguments: [ArgumentDefinition(name: "NAME", help: "The key's name")]
    ) { invocation in
      let name = invocation.arguments[0]
      try changeTrust(invocation) { trust in
        guard trust.keys.contains(where: { $0.name == name }) else {
          throw EaselError(
            .notFound, .keyNotFound, "there is no trusted key \(name)", advice: "see: \(easel: "content trust list")")
        }
        trust.keys.removeAll { $0.name == name }
      }
      Terminal.out("\(name) is no longer trusted")
    },
    CommandDefinition(
      name: "allow", summary: "Allow the site to fetch unsigned content from a host",
      arguments: [ArgumentDefinition(name: "HOST", help: "Such as dl.k8s.io", repeats: true)]
    ) { invocation in
      try changeTrust(invocation) { $0.sources = Set(($0.sources ?? []) + invocation.arguments).sorted() }
    },
    CommandDefinition(name: "list", summary: "List the trusted keys and sources", formats: OutputFormat.structures) {
      invocation in
      let trust = try TrustList(state: SiteOpening.directory(invocation).path)
      let format = OutputFormat(invocation)
      if format.isStructured { return try printValue(trust, format: format) }
      if trust.keys.isEmpty { Terminal.err("There are no trusted keys: all content is accepted.") }
      for key in trust.keys { Terminal.out("key     \(key.name)  \(key.key)") }
      for source in trust.sources ?? [] { Terminal.out("source  \(source)") }
    },
  ])

private func changeTrust(_ invocation: Invocation, _ change: (inout TrustList) throws -> Void) throws {
  let state = SiteOpening.directory(invocation).path
  var trust = try TrustList(state: state)
  try change(&trust)
  try trust.write(state: state)
}

private func publicKey(_ word: String) throws -> Minisign.PublicKey {
  let file = try InputFile.read(OperatorFile.absolute(word))
  return try Minisign.PublicKey(file.map { String(decoding: $0, as: UTF8.self) } ?? word)
}

/// The site of an invocation, where there is one: content needs none.
func existingSite(_ invocation: Invocation) throws -> SiteSnapshot? {
  do {
    return try SiteOpening.open(invocation, startsEngine: false).snapshot()
  } catch let error as EaselError where error.category == .notFound {
    return nil
  }
}

/// The folder that an invocation names, or the site's.
func contentFolder(_ invocation: Invocation, _ given: String?) throws -> String {
  if let given { return OperatorFile.absolute(given) }
  let directory = SiteOpening.directory(invocation)
  return try existingSite(invocation).map { directory.contentFolder(of: $0.site) } ?? directory.ownContent
}

/// Runs a transfer with its progress on standard error.
func showing<T>(_ progress: Progress, _ run: (@escaping @Sendable () -> Void) throws -> T) throws -> T {
  let line = TransferLine(progress)
  defer { line.end() }
  return try run { line.show() }
}

private func add(_ invocation: Invocation) throws {
  let source = try ContentDirectory(path: OperatorFile.absolute(invocation.arguments[0]))
  let target = try contentFolder(invocation, invocation.value("to"))
  var signer: String?
  if invocation.value("to") == nil {
    signer = try TrustList(state: SiteOpening.directory(invocation).path).signer(of: source)
  }
  var carry = Carry(from: source)
  let result = try showing(carry.progress) { tick in
    carry.tick = tick
    return try carry.run(to: target)
  }
  let format = OutputFormat(invocation)
  if format.isStructured { return try printValue(result, format: format) }
  Terminal.out(
    "\((source.index.osImages.map(\.reference.description) + result.releases).joined(separator: ", ")) in \(target): \(result.added.count) files added, \(megabytes(result.size))"
      + (signer.map { ", signed by \($0)" } ?? ""))
}

private func list(_ invocation: Invocation) throws {
  let directory = try ContentDirectory(path: contentFolder(invocation, invocation.argument(0)))
  let format = OutputFormat(invocation)
  if format.isStructured { return try printValue(directory.index, format: format) }
  var table = Table(["VERSION", "ARCH", "FILES", "SIZE", "COMPLETE"])
  for release in (directory.index.releases ?? []) {
    let items = directory.index.items.filter { release.files.contains($0.sha256) }
    table.rows.append([
      release.version, release.arch, "\(items.count)", megabytes(items.reduce(0) { $0 + $1.size }),
      items.count >= release.files.count ? "yes" : "\(release.files.count - items.count) files missing",
    ])
  }
  let listed = Set((directory.index.releases ?? []).flatMap(\.files))
  let images = directory.index.osImages
  let others = directory.index.items.filter { item in
    !listed.contains(item.sha256) && !images.contains { $0.reference == item.osImage }
  }
  if !table.rows.isEmpty { Terminal.out(table.text()) }
  for image in images {
    let size = (directory.index.files(of: image.reference) ?? []).reduce(0) { $0 + $1.size }
    Terminal.out("\(image.reference)  system image with Kubernetes \(image.kubernetesVersion), \(megabytes(size))")
  }
  for item in others { Terminal.out("\(item.title)  \(megabytes(item.size))") }
}

private func verify(_ invocation: Invocation) throws {
  let directory = try ContentDirectory(path: contentFolder(invocation, invocation.argument(0)))
  var signer: String?
  if let key = try invocation.value("key").map(publicKey) {
    guard let signature = directory.signature else {
      throw EaselError(
        .refused, .contentUnsigned, "\(directory.path) is not signed",
        advice: "sign it: \(easel: "content sign --key FILE DIR")")
    }
    _ = try Minisign.verify(directory.bytes, signature: signature, key: key)
    signer = key.id
  }
  let progress = Progress()
  let result = try showing(progress) { tick in try Verification(directory, progress: progress, tick: tick) }
  let format = OutputFormat(invocation)
  if format.isStructured {
    try printValue(result, format: format)
  } else {
    for fault in result.faults {
      Terminal.err("\(fault.path): \(fault.reason)" + (fault.source.map { " (from \($0))" } ?? ""))
    }
    Terminal.out(
      result.faults.isEmpty
        ? "\(directory.path): \(result.files) files match their digests, \(megabytes(result.size))"
          + (signer.map { ", signed with \($0)" } ?? "")
        : "\(directory.path): \(result.faults.count) of \(result.files) files are wrong; remove them, then pull or add again"
    )
  }
  if !result.faults.isEmpty { throw Ending(status: 1) }
}

private func remove(_ invocation: Invocation) throws {
  let version = invocation.arguments[0]
  let target = try contentFolder(invocation, invocation.argument(1))
  if invocation.argument(1) == nil,
    let cluster = try existingSite(invocation)?.clusters.first(where: {
      $0.status.kubernetesVersion?.description == version || $0.spec.image?.description == version
    })
  {
    throw EaselError(
      .refused, .contentInUse, "cluster \(cluster.name) runs \(version), and new hosts need its content",
      advice: "upgrade it first")
  }
  let removed = try ContentRemoval.remove(version, from: target)
  Terminal.out("\(removed.count) files removed, \(megabytes(removed.reduce(0) { $0 + $1.size }))")
}

private func makeKey(_ invocation: Invocation) throws {
  let path = OperatorFile.absolute(invocation.arguments[0])
  var password = ""
  if !invocation.has("no-password") {
    guard Terminal.canAsk else {
      throw invocation.usage("there is no terminal to ask for the password; use --no-password to go without one")
    }
    password = Terminal.askSecret("Password for the secret key: ") ?? ""
    guard !password.isEmpty, Terminal.askSecret("Repeat it: ") == password else {
      throw invocation.usage("the password is empty, or the passwords do not match")
    }
  }
  let key = Minisign.SecretKey()
  try key.write(to: path, password: password)
  Terminal.out("secret key  \(path)\npublic key  \(path).pub  \(key.publicKey.text)")
}

private func sign(_ invocation: Invocation) throws {
  guard let file = invocation.value("key") else { throw invocation.usage("easel content sign needs --key FILE") }
  let directory = try ContentDirectory(path: contentFolder(invocation, invocation.argument(0)))
  guard let data = try InputFile.read(OperatorFile.absolute(file)) else {
    throw EaselError(
      .notFound, .keyNotFound, "\(file) contains no key", advice: "create one with: \(easel: "content keygen FILE")")
  }
  let key = try Minisign.SecretKey(file: String(decoding: data, as: UTF8.self)) {
    guard Terminal.canAsk, let password = Terminal.askSecret("Password of the secret key: ") else {
      throw invocation.usage("the key has a password, and there is no terminal to ask for it")
    }
    return password
  }
  try directory.sign(with: key, at: Timestamp.wallClock())
  Terminal.out("signed \(directory.path) with \(key.publicKey.id)")
}
