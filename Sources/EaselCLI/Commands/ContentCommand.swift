import EaselClusterAPI
import EaselContent
import EaselFiles
import EaselModel
import EaselPlans
import EaselSiteAPI

private let directoryArgument = ArgumentDefinition(
  name: "DIR", help: "The content folder (default: the site's)", required: false, completes: .files,
  field: FormField("Folder", example: "/media/stick/content"))
private let architecture = OptionDefinition.value(
  "arch", "ARCH", "amd64, arm64 ...; can be repeated", repeats: true,
  choices: ["amd64", "arm64", "ppc64le", "s390x"], field: FormField("Architectures"))

private let imageOptions: [OptionDefinition] = [
  .value(
    "image", "IMAGE", "An additional image, for clusters that list it; can be repeated", repeats: true,
    field: FormField("Additional images", example: "docker.io/library/nginx:1.27")),
  .flag("virtual-ip", "Also kube-vip, for clusters with a virtual IP", field: FormField("With kube-vip")),
]

let contentCommand = CommandDefinition(
  name: "content", summary: "Fetch, copy, verify and sign what Kubernetes needs",
  discussion:
    "Content is a folder with Kubernetes binaries and images, listed in content.json with their digests. Fetch it where\n"
    + "there is a network, copy it on any medium, and add it to a site without one. See docs/reference/content.md.",
  subcommands: [
    CommandDefinition(
      name: "pull", summary: "Fetch everything that a Kubernetes version or a management cluster needs",
      discussion: "Repeat an interrupted pull to resume it.",
      arguments: [
        ArgumentDefinition(
          name: "VERSION", help: "v1.35 for its newest patch, or v1.35.6", required: false, repeats: true,
          field: FormField("Kubernetes", example: "v1.35", source: .versions))
      ],
      options: [
        .value(
          "to", "DIR", "The folder to fill (default: the site's)", completes: .newFiles,
          field: FormField("Folder", example: "/media/stick/content")),
        .value(
          "from", "VERSION", "With --to-version: every version on the upgrade path from here",
          field: FormField("Upgrade path from", example: "v1.33", source: .versions)),
        .value(
          "to-version", "VERSION", "The last version of the upgrade path",
          field: FormField("Upgrade path to", example: "v1.35", source: .versions)),
        .value(
          "for", "FILE", "Only what a site is missing, from its \"easel content wanted\"", completes: .files,
          field: FormField("List of a site", example: "wanted.json")),
        architecture,
        imageOptions[0], imageOptions[1],
        .value(
          "profile", "DIR",
          "Also a profile's charts and images, and helm; or by name one of the site's, or a built-in one such as aws-default",
          repeats: true, completes: .files, field: FormField("Profile", example: "edge")),
        variableOptions[0],
        .value(
          "provider", "ENVIRONMENT", "Also what a management cluster for an environment needs, such as aws",
          repeats: true,
          choices: Environment.all.map(\.name), field: FormField("Environments")),
        ipamOption,
        .value(
          "sources", "FILE", "Mirrors and tool versions (default: sources.yaml in ~/.config/easel or /etc/easel)",
          completes: .files, field: FormField("File of mirrors", example: "/etc/easel/sources.yaml")),
        .value(
          "version-table", "FILE",
          "The kubernetes-versions.json of a later Easel, for minors that this one does not know", completes: .files,
          field: FormField("Table of versions", example: "kubernetes-versions.json")),
      ], formats: OutputFormat.structures, run: pullContent),
    contentPushCommand,
    CommandDefinition(
      name: "wanted", summary: "List what this site needs and has, for a machine with a network",
      discussion: "Save it to a file, and give that file to: easel content pull --for",
      options: [
        .value(
          "version", "VERSION", "v1.36, or v1.36.1; can be repeated", repeats: true,
          field: FormField("Kubernetes", example: "v1.35", source: .versions)),
        .value(
          "from", "VERSION", "Every version on the upgrade path from here to --version",
          field: FormField("Upgrade path from", example: "v1.33", source: .versions)), architecture,
        .value(
          "profile", "NAME[@VERSION]", "Also the images of a profile that no cluster uses yet", repeats: true,
          completes: .profiles, field: FormField("Profile", example: "edge")),
        variableOptions[0],
      ] + imageOptions, formats: [.json], run: printWanted),
    CommandDefinition(
      name: "add", summary: "Copy a folder's content into the site's",
      arguments: [
        ArgumentDefinition(
          name: "DIR", help: "The folder to copy from, such as /media/stick", completes: .files,
          field: FormField("Folder", example: "/media/stick/content"))
      ],
      options: [
        .value(
          "to", "DIR", "The folder to copy to (default: the site's)", completes: .newFiles,
          field: FormField("Copy it to", example: "/srv/content"))
      ],
      formats: OutputFormat.structures, run: add),
    CommandDefinition(
      name: "list", summary: "List the contents of a folder", arguments: [directoryArgument],
      formats: OutputFormat.structures, run: list),
    CommandDefinition(
      name: "verify", summary: "Verify all files against their digests",
      arguments: [directoryArgument],
      options: [
        .value(
          "key", "KEY", "The public key that must have signed it, or its file", completes: .files,
          field: FormField("Public key", example: "content.key.pub"))
      ],
      formats: OutputFormat.structures, run: verify),
    CommandDefinition(
      name: "sbom", summary: "Print the programs and images of a folder as SPDX, for a scanner",
      arguments: [directoryArgument], formats: [.json]
    ) { try printValue(index(of: $0).billOfMaterials(created: .wallClock()), format: .json) },
    CommandDefinition(RemoveContent.self),
    CommandDefinition(
      name: "keygen", summary: "Create a key to sign content with",
      arguments: [
        ArgumentDefinition(
          name: "FILE", help: "The secret key; the public one becomes FILE.pub", completes: .newFiles,
          field: FormField("Save as", example: "content.key"))
      ],
      options: [.flag("no-password", "Do not encrypt the secret key", field: FormField("Without a password"))],
      run: makeKey),
    CommandDefinition(
      name: "sign", summary: "Sign a folder's index, and with it all files that it lists",
      arguments: [
        ArgumentDefinition(
          name: "DIR", help: directoryArgument.help, required: false, completes: .newFiles,
          field: FormField("Folder", example: "/media/stick/content"))
      ],
      options: [
        .value(
          "key", "FILE", "The secret key, of easel or minisign", completes: .files,
          field: FormField("Secret key", example: "content.key", isRequired: true))
      ], run: sign),
    trustCommand,
  ])

/// Whose content the site takes.
private let trustCommand = CommandDefinition(
  name: "trust", summary: "Manage the keys whose content this site accepts; without keys it accepts any",
  subcommands: [
    CommandDefinition(TrustKey.self), CommandDefinition(DistrustKey.self), CommandDefinition(AllowSources.self),
    CommandDefinition(name: "list", summary: "List the trusted keys and sources", formats: OutputFormat.structures) {
      invocation in
      let trust = try invocation.site.send(GetContentSettings()).trust
      if invocation.format.isStructured { return try printValue(trust, format: invocation.format) }
      if trust.keys.isEmpty { Terminal.err("There are no trusted keys: all content is accepted.") }
      for key in trust.keys { Terminal.out("key     \(key.name)  \(key.key)") }
      for source in trust.sources ?? [] { Terminal.out("source  \(source)") }
    },
  ])

/// The absolute path that an option or an argument gives; nil for the site's content.
func contentFolder(_ given: String?) -> String? { given.map(OperatorFile.absolute) }

private func add(_ invocation: Invocation) throws {
  let request = AddContent(
    from: OperatorFile.absolute(invocation.arguments[0]), folder: contentFolder(invocation.value("to")))
  let added = try invocation.site.send(request)
  try invocation.print(added.result) { Terminal.out(added.summary) }
}

private func index(of invocation: Invocation) throws -> ContentIndex {
  try contentFolder(invocation.argument(0)).map { try ContentDirectory(path: $0).index }
    ?? invocation.site.send(GetContent()).index
}

private func list(_ invocation: Invocation) throws {
  let index = try index(of: invocation)
  if invocation.format.isStructured { return try printValue(index, format: invocation.format) }
  var table = Table(["VERSION", "ARCH", "FILES", "SIZE", "COMPLETE"])
  for release in (index.releases ?? []) {
    let items = index.items.filter { release.files.contains($0.sha256) }
    table.rows.append([
      release.version, release.arch, "\(items.count)", megabytes(items.reduce(0) { $0 + $1.size }),
      items.count >= release.files.count ? "yes" : "\(release.files.count - items.count) files missing",
    ])
  }
  let listed = Set((index.releases ?? []).flatMap(\.files))
  let images = index.osImages
  let others = index.items.filter { item in
    !listed.contains(item.sha256) && !images.contains { $0.reference == item.osImage }
  }
  if !table.rows.isEmpty { Terminal.out(table: table) }
  for image in images {
    let size = (index.files(of: image.reference) ?? []).reduce(0) { $0 + $1.size }
    Terminal.out("\(image.reference)  system image with Kubernetes \(image.kubernetesVersion), \(megabytes(size))")
  }
  for item in others { Terminal.out("\(item.title)  \(megabytes(item.size))") }
}

private func verify(_ invocation: Invocation) throws {
  let key = try invocation.value("key").map { try Minisign.PublicKey(textOrFile($0)) }
  let verified = try invocation.site.send(VerifyContent(folder: contentFolder(invocation.argument(0)), key: key?.text))
  let (result, signer) = (verified.verification, key?.id)
  try invocation.print(result) {
    for fault in result.faults {
      Terminal.err("\(fault.path): \(fault.reason)" + (fault.source.map { " (from \($0))" } ?? ""))
    }
    Terminal.out(
      result.faults.isEmpty
        ? "\(verified.path): \(result.files) files match their digests, \(megabytes(result.size))"
          + (signer.map { ", signed with \($0)" } ?? "")
        : "\(verified.path): \(result.faults.count) of \(result.files) files are wrong; remove them, then pull or add again"
    )
  }
  if !result.faults.isEmpty { throw Ending(status: 1) }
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
  guard let data = try InputFile.read(OperatorFile.absolute(file)) else {
    throw EaselError(
      .notFound, .keyNotFound, "\(file) contains no key", advice: "create one with: \(easel: "content keygen FILE")")
  }
  var request = SignContent(folder: contentFolder(invocation.argument(0)), key: SentSecret(Secret(data)))
  do { Terminal.out(try invocation.site.send(request)) } catch let error as EaselError where error.is(.noPassword) {
    guard Terminal.canAsk, let password = Terminal.askSecret("Password of the secret key: ") else {
      throw invocation.usage("the key has a password, and there is no terminal to ask for it")
    }
    request.password = SentSecret(Secret(password))
    Terminal.out(try invocation.site.send(request))
  }
}

/// The content folder that `--content` names, as an absolute path, once its index was read.
func contentOption(_ invocation: Invocation) throws -> String? {
  guard let path = contentFolder(invocation.value("content")) else { return nil }
  let (isWhole, summary) = try invocation.site.send(GetContent(folder: path)).index.checkSizes(in: path)
  // Files may still be on their way; what needs one of them is stopped until it is there.
  if !isWhole { Terminal.err("note: \(summary)") }
  return path
}
