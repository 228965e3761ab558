import EaselAgentProtocol
import EaselContent
import EaselModel
import EaselPlans
import EaselProcess
import EaselSiteAPI
import Glibc

let contentPushCommand = CommandDefinition(
  name: "push", summary: "Upload the content's images and Easel's agent to a registry",
  discussion:
    "Images keep their paths: registry.k8s.io/pause:3.10 becomes harbor.example/k8s/pause:3.10. The login is that of podman, docker or\n"
    + "helm registry login. Repeat an interrupted push to resume it.",
  arguments: [
    ArgumentDefinition(
      name: "REGISTRY", help: "Such as harbor.example/k8s; with http:// for one without TLS",
      field: FormField("Registry", example: "harbor.example/k8s"))
  ],
  options: [
    .value(
      "from", "DIR", "The content folder (default: the site's)", completes: .files,
      field: FormField("Content folder", example: "/srv/content")),
    .value(
      "ca", "FILE", "The private authority of the registry's certificate", completes: .files,
      field: FormField("Certificate authority", example: "/etc/ssl/harbor-ca.pem")),
  ]
) { invocation in
  let text = invocation.arguments[0]
  guard let registry = RegistryAddress(text) else {
    throw invocation.usage("\"\(text)\" is not a registry such as harbor.example/k8s")
  }
  if let file = invocation.value("ca"), PEM.certificates(in: try readText(file)) == nil {
    throw invocation.usage("--ca: \(file) contains no certificates in PEM")
  }
  if !invocation.has("from"), try invocation.site.connect().client.remoteName != nil {
    throw invocation.usage("the content of the site is not readable here: give --from DIR")
  }
  let settings = try invocation.site.send(GetContentSettings())
  let folder = contentFolder(invocation.value("from")) ?? settings.folder
  let push = Push(to: registry, certificates: invocation.value("ca"), environment: ProcessEnvironment.current())
  let sources =
    try settings.site == nil
    ? ProfileSources(
      upstream: Sources(file: nil, environment: ProcessEnvironment.current()), content: [], log: Terminal.err)
    : invocation.site.connect().client.profileSources(stores: false)
  sources.contentFolders.insert(folder, at: 0)
  // A site's own folder does not exist until something is brought there.
  let content =
    invocation.has("from") || access(folder + "/content.json", F_OK) == 0 ? try ContentDirectory(path: folder) : nil
  let agent = AgentImage.name(withHelm: true)
  try ProgramImage.withContent(name: agent, helm: sources.helm()) { try push.run($0, report: Terminal.out) }
  if var content {
    content.index.items.removeAll { $0.name == ProgramImage.itemName }
    try push.run(content, report: Terminal.out)
  }
  let authority = invocation.value("ca").map { " --set-file registryCA=\($0.shellWord)" } ?? ""
  Terminal.err(
    "for a cluster in controller mode: --set imageRegistry=\(text)\(authority) --set agentImage=\(try push.name(of: agent))"
  )
}
