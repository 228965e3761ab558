import EaselAppliance
import EaselContent
import EaselFiles
import EaselModel
import EaselProcess
import EaselSiteAPI

private let cacheOption = OptionDefinition.value(
  "cache", "DIR", "Where tools, packages and downloads are kept (default: \(Forge.defaultCache))", completes: .files,
  field: FormField("Cache folder", example: "/var/cache/easel"))

let applianceCommand = CommandDefinition(
  name: "appliance", summary: "Build the operating system of boxes: installer and updates",
  discussion:
    "A box runs one signed image with Kubernetes and Easel in it, which is replaced whole. See docs/guides/boxes.md.",
  subcommands: [
    CommandDefinition(
      name: "init", summary: "Create the definition of an image, and its signing keys outside it",
      arguments: [
        ArgumentDefinition(
          name: "NAME", help: "Of the image, and of the folder to create", completes: .newFiles,
          field: FormField("Name of the image", example: "shop-os"))
      ],
      options: [
        .value(
          "keys", "DIR", "The folder of the keys (default: ~/.config/easel/appliance/NAME)", completes: .files,
          field: FormField(
            "Folder of the keys", example: "/root/keys/shop-os",
            help: "Without one, the keys are stored below ~/.config/easel/appliance"))
      ],
      run: initialize),
    CommandDefinition(
      name: "build", summary: "Build the installer and the image, as signed content",
      discussion: "Needs root and mmdebstrap. The first build sets up the other tools, and takes some minutes.",
      arguments: [
        ArgumentDefinition(
          name: "DIR", help: "The folder with appliance.yaml", completes: .files,
          field: FormField("Definition", example: "shop-os"))
      ],
      options: [
        .value(
          "to", "DIR", "The folder to fill (default: out)", completes: .newFiles,
          field: FormField("Folder", example: "/media/stick/content")),
        .flag("no-installer", "Only the content, for an update", field: FormField("Without the installer")),
        .flag(
          "disk", "Also an installed disk image, for hypervisors and clouds", field: FormField("With a disk image")),
        .flag("refresh", "Install the newest packages instead of the cached ones", field: FormField("Newest packages")),
        .value(
          "sources", "FILE", "Mirrors of Kubernetes' files, as for easel content pull", completes: .files,
          field: FormField("File of mirrors", example: "/etc/easel/sources.yaml")),
        cacheOption,
      ], formats: OutputFormat.structures, run: build),
    CommandDefinition(
      name: "check", summary: "Test an image of your own, or a box.yaml, before a box gets it",
      discussion:
        "The contract is in docs/reference/appliance-image.md. Testing an image needs root, and runs its kubelet and kubeadm.",
      arguments: [
        ArgumentDefinition(
          name: "PATH", help: "A folder with boot.efi, root.raw and verity.raw, a build's output, or a box.yaml",
          completes: .files, field: FormField("Image or file", example: "box.yaml"))
      ],
      options: [
        .value(
          "to", "DIR", "A content folder that gets the image if it passes", completes: .newFiles,
          field: FormField("Folder", example: "/media/stick/content")), cacheOption,
      ],
      formats: OutputFormat.structures, run: check),
  ])

private func initialize(_ invocation: Invocation) throws {
  let path = OperatorFile.normalized(invocation.arguments[0])
  let name = path.split(separator: "/").last ?? ""
  let keys = OperatorFile.normalized(
    invocation.value("keys") ?? "\(PreferenceFiles(ProcessEnvironment.current()).folder)/appliance/\(name)")
  let isNew = try ApplianceDefinition.create(folder: path, keys: keys)
  Terminal.out(
    """
    created \(path)/\(ApplianceDefinition.fileName)
    \(isNew ? "created" : "uses") the keys in \(keys); back them up, as boxes take no update without them
    next, as root: easel appliance build \(invocation.arguments[0].shellWord) --to out
    """)
}

private func build(_ invocation: Invocation) throws {
  let (path, output) = (
    OperatorFile.normalized(invocation.arguments[0]), OperatorFile.normalized(invocation.value("to") ?? "out")
  )
  let definition = try ApplianceDefinition.read(folder: path)
  let sources = try Sources(
    file: invocation.value("sources").map(OperatorFile.absolute), environment: ProcessEnvironment.current())
  var forge = Forge(definition, folder: path, sources: sources)
  forge.cache = OperatorFile.normalized(invocation.value("cache") ?? forge.cache)
  if let profile = definition.profile {
    let files = ProfileSources(
      upstream: sources, content: (definition.content ?? []) + [forge.cache + "/content"], log: Terminal.err)
    try forge.profile.add(folder: profile, values: [:], sources: files)
    warn(files.warnings + forge.profile.gaps)
  } else {
    // A box without a network can then offer the profile. The image works without it, so a mirror need not have it.
    let files = ProfileSources(
      upstream: sources, content: (definition.content ?? []) + [forge.cache + "/content"], log: Terminal.err)
    do { forge.profile = try .optionalEdge(from: files) } catch {
      Terminal.err("warning: the image lacks the profile edge: \(EaselError(wrapping: error).message)")
    }
  }
  (forge.buildsInstaller, forge.refreshes) = (!invocation.has("no-installer"), invocation.has("refresh"))
  forge.buildsDisk = invocation.has("disk")
  let start = Timestamp.wallClock()
  forge.progress = { Terminal.err("[\(Int(Timestamp.wallClock().seconds(since: start))) s] \($0)") }
  forge.transfer = { _ = try $0.run(to: $1, observer: Terminal.show) }
  let result = try forge.build(to: output)
  if invocation.format.isStructured { return try printValue(result, format: invocation.format) }
  Terminal.out("built \(result.image) with Kubernetes \(result.kubernetesVersion) and \(result.packageCount) packages")
  for file in result.files { Terminal.out("  \(file)") }
  Terminal.out("bring it to a site with: easel content add \(output.shellWord)")
}

private func check(_ invocation: Invocation) throws {
  let (path, format) = (OperatorFile.normalized(invocation.arguments[0]), invocation.format)
  if [".yaml", ".yml", ".txt", "/user-data"].contains(where: path.lowercased().hasSuffix) {
    let answers = try BoxAnswers.read(path, named: path)
    for warning in answers.warnings { Terminal.err("warning: \(warning)") }
    return format.isStructured ? try printValue(answers.settings, format: format) : Terminal.out("\(path) is valid")
  }
  let check = try ImageCheck(
    folder: path, addingTo: invocation.value("to").map(OperatorFile.normalized),
    cache: OperatorFile.normalized(invocation.value("cache") ?? Forge.defaultCache)
  ) { Terminal.err($0) }
  if format.isStructured {
    try printValue(check, format: format)
  } else {
    for rule in check.rules { Terminal.out("\(rule.passed ? "ok    " : "FAILED")  \(rule.rule)") }
    let name = check.image?.description ?? "the image"
    Terminal.out(
      check.passed ? "\(name) keeps the contract" : "\(name) breaks \(check.rules.count { !$0.passed }) rules")
  }
  if !check.passed { throw Ending(status: 1) }
}
