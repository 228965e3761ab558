import EaselSite
import EaselModel
import EaselRuntime
import EaselSimulation
import FoundationEssentials

let kubeconfigCommand = CommandDefinition(
  name: "kubeconfig", summary: "Print a cluster's administrator kubeconfig",
  discussion:
    "It works from where it is asked for: where only members know the name of the cluster's endpoint, it names the virtual IP,\n"
    + "or else a control plane that answers here. Each control plane also has a context of its own, named after its machine.\n"
    + "In controller mode, --import gives the site a new kubeconfig when its own no longer works.",
  arguments: [ArgumentDefinition(name: "CLUSTER", help: "The cluster's name", completes: .clusters)],
  options: [
    .value("file", "FILE", "Write it to a file that only you can read, instead of printing it", completes: .files),
    .value("import", "FILE", "Try this kubeconfig, and store it in the place of the site's", completes: .files),
    .value("context", "NAME", "With --import: a context of the kubeconfig (default: its current one)"),
  ]
) { invocation in
  if let file = invocation.value("import") { return try importKubeconfig(file, invocation) }
  if invocation.has("context") { throw invocation.usage("--context needs --import") }
  let gate = try SiteOpening.open(invocation, startsEngine: false)
  let text = try kubeconfig(of: invocation.arguments[0], in: gate, invocation)
  guard let file = invocation.value("file") else { return Terminal.outFile(text) }
  guard FileManager.default.createFile(atPath: file, contents: Data(text.utf8), attributes: [.posixPermissions: 0o600])
  else { throw EaselError(.failed, .fileNotWritten, "writing \(file) failed", advice: "choose another --file") }
  Terminal.out("written to \(file)")
}

private func importKubeconfig(_ file: String, _ invocation: Invocation) throws {
  if invocation.has("file") { throw invocation.usage("--import prints nothing, and takes no --file") }
  let gate = try SiteOpening.open(invocation)
  let snapshot = try gate.snapshot()
  let cluster = try cluster(named: invocation.arguments[0], in: snapshot)
  let intent = Intent.setKubeconfig(cluster: cluster.name)
  // A refusal comes before any request is sent.
  _ = try Preview.of(intent, as: Actor.current(), in: snapshot)
  let secret = try LocalAccountService(gate.directory).kubeconfig(
    at: file, context: invocation.value("context"), for: cluster)
  let submissions = try gate.submit([intent], sealing: [cluster.name: ["kubeconfig": secret]], as: Actor.current()) {
    $1
  }
  for submission in submissions { Terminal.out(submission.message) }
}

/// The administrator's kubeconfig, with an address that answers from here. The audit log records that it was read.
func kubeconfig(of name: String, in gate: LocalSite, _ invocation: Invocation) throws -> String {
  let snapshot = try gate.snapshot()
  let cluster = try cluster(named: name, in: snapshot)
  if snapshot.site.spec.simulation != nil {
    throw EaselError(
      .notFound, .noKubeconfig, "cluster \(cluster.name) is simulated: it has no API and no kubeconfig",
      advice: "see its state with: \(easel: "describe cluster \(cluster.name)")")
  }
  let stored =
    try cluster.spec.has(.clusterAPI)
    ? ControllerCluster.kubeconfig(of: cluster, in: gate.store)
    : gate.store.read { try $0.secret("cluster/\(cluster.uid)/kubeconfig") }
  guard let secret = stored else {
    throw EaselError(
      .notFound, .noKubeconfig, "cluster \(cluster.name) has no kubeconfig yet",
      advice: "it is created with the first control-plane machine:  \(easel: "describe cluster \(cluster.name)")")
  }
  try gate.record(
    "read-kubeconfig", of: ObjectReference(cluster), as: Actor.current(), detail: "administrator's kubeconfig")
  var text = secret.text
  let planes = snapshot.machines.filter {
    $0.spec.cluster.uid == cluster.uid && $0.isControlPlane && $0.status.joinedAt != nil && $0.host != nil
  }
  let isServed = planes.contains { !$0.missingParts(of: NodeSettings(cluster.spec)).contains(.virtualIP) }
  if cluster.endpointIsMembersOwn, let address = cluster.spec.controlPlane.virtualIP, isServed {
    text = KubeconfigText.text(text, through: address)
  } else if cluster.endpointIsMembersOwn {
    let (serving, others) = KubeconfigText.servers(
      among: planes.map { ($0.spec.nodeName, $0.address) }, observed: cluster.status.observed)
    let (addresses, hosts) = (serving + others, hostService(invocation))
    let open = hosts.reachableAPIServer(among: serving) ?? hosts.reachableAPIServer(among: others)
    if let address = open ?? addresses.first { text = KubeconfigText.text(text, through: address) }
    if open == nil {
      Terminal.err(
        "no control plane of \(cluster.name) answers from here at port 6443 (\(addresses.joined(separator: ", "))): open the way, "
          + "or make one, for example ssh -L 6443:127.0.0.1:6443 HOST, and put https://127.0.0.1:6443 in as the server")
    }
  }
  if !planes.isEmpty { text = try KubeconfigText.text(text, addingContextsFor: planes.map { ($0.name, $0.address) }) }
  return text
}
