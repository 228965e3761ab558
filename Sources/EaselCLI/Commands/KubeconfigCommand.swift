import EaselFiles
import EaselModel
import EaselSiteAPI
import EaselYAML
import FoundationEssentials
import Glibc

let kubeconfigCommand = CommandDefinition(
  name: "kubeconfig", summary: "Print a cluster's administrator kubeconfig, or a personal one",
  discussion:
    "It works from where it is asked for: where only members know the name of the cluster's endpoint, it names the virtual IP,\n"
    + "or else a control plane that answers here. Each control plane also has a context of its own, named after its machine.\n"
    + "In controller mode, --import gives the site a new kubeconfig when its own no longer works.\n\n"
    + "With --personal, the cluster signs a short-lived certificate with your name and the rights of your role. With --exec, kubectl\n"
    + "runs this command again, also over ssh, whenever it needs a new one. See docs/reference/roles.md.",
  arguments: [
    ArgumentDefinition(
      name: "CLUSTER", help: "The cluster's name", completes: .clusters, field: FormField("Cluster", example: "edge"))
  ],
  options: [
    .value(
      "file", "FILE", "Write it to a file that only you can read; one with other content is kept as a copy",
      completes: .newFiles,
      field: FormField("Save as", example: "edge.kubeconfig")),
    .value(
      "import", "FILE", "Try this kubeconfig, and store it in the place of the site's", completes: .files,
      field: FormField("Import from", example: "admin.conf")),
    .value(
      "context", "NAME", "With --import: a context of the kubeconfig (default: its current one)",
      field: FormField("Context", example: "admin@edge")),
    .flag("personal", "Give it a short-lived certificate of your own", field: FormField("Personal")),
    .value(
      "ttl", "TIME", "With --personal: how long the certificate lasts, from 10m to 24h (default 8h)",
      field: FormField("Valid for", example: "90m")),
    .flag(
      "exec", "With --personal: make a kubeconfig that renews its certificate through this command",
      field: FormField("Renews automatically")),
    .flag("credential", "With --personal: print an ExecCredential for kubectl, and keep it until it expires"),
  ]
) { invocation in
  if !invocation.has("personal"), let option = ["ttl", "exec", "credential"].first(where: invocation.has) {
    throw invocation.usage("--\(option) needs --personal")
  }
  if invocation.has("personal"), invocation.has("import") { throw invocation.usage("--import takes no --personal") }
  if let file = invocation.value("import") { return try importKubeconfig(file, invocation) }
  if invocation.has("context") { throw invocation.usage("--context needs --import") }
  let text =
    try invocation.has("personal")
    ? personalKubeconfig(invocation) : invocation.site.send(GetKubeconfig(cluster: invocation.arguments[0])).secret.text
  guard let file = invocation.value("file") else { return Terminal.outFile(text) }
  try keepOtherContent(of: file, besides: text)
  guard FileManager.default.createFile(atPath: file, contents: Data(text.utf8), attributes: [.posixPermissions: 0o600])
  else { throw EaselError(.failed, .fileNotWritten, "writing \(file) failed", advice: "choose another --file") }
  Terminal.out("written to \(file)")
}

/// The file may be kubectl's own, with the only credentials of other clusters. An earlier kubeconfig of the same cluster needs no copy.
func keepOtherContent(of file: String, besides text: String) throws {
  // Another site's cluster can have the same name, but not the same certificate authority.
  func identities(in text: String) -> Set<String> {
    let config = JSON(yaml: Array(text.utf8)) ?? .null
    let entries = ["clusters", "contexts", "users"].flatMap { config[$0].array ?? [] }
    let names = entries.compactMap(\.["name"].string)
    return Set(names + entries.compactMap { $0["cluster"]["certificate-authority-data"].string })
  }
  guard OperatorFile.isSameFile(file, file), let old = TextFile.read(file), !old.isEmpty, old != text else { return }
  if case let known = identities(in: old), !known.isEmpty, known.isSubset(of: identities(in: text)) { return }
  let copy = "\(file).before-\(Timestamp.wallClock().milliseconds)"
  guard rename(file, copy) == 0 else {
    throw EaselError(
      .failed, .fileNotWritten, "\(file) has other content, and no copy of it can be kept",
      advice: "choose another --file")
  }
  Terminal.err("note: \(file) had other content, which is now in \(copy)")
}

private func importKubeconfig(_ file: String, _ invocation: Invocation) throws {
  if invocation.has("file") { throw invocation.usage("--import prints nothing, and takes no --file") }
  let kubeconfig = try readKubeconfig(OperatorFile.absolute(file), context: invocation.value("context"))
  Terminal.out(
    try invocation.site.send(ImportKubeconfig(cluster: invocation.arguments[0], kubeconfig: kubeconfig, file: file)))
}
