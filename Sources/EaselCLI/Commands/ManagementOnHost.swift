import EaselClusterAPI
import EaselModel
import EaselSiteAPI

/// Creates a cluster on one free host, or continues with the one that an earlier run has created there, and makes it a management cluster.
func addManagement(_ name: String, on host: String, for environment: Environment?, ipam: Bool, _ invocation: Invocation)
  throws
{
  let (site, snapshot) = (invocation.site, try invocation.snapshot)
  guard snapshot.site.spec.simulation == nil else {
    throw EaselError(
      .refused, .simulated, "a simulated site has no management clusters",
      advice: "create clusters in controller mode without one")
  }
  if snapshot.clusters.first(named: name)?.spec.controlPlane.hosts != [host] {
    let profile = try profile(meaning: Profile.builtInName, in: snapshot).reference
    let version = try site.send(ResolveVersion(nil, profiles: [profile], limit: Blueprint.supportedMinors))
    var request = ClusterRequest(profile: profile, version: version)
    request.controlPlaneHosts = [host]
    var spec = request.spec
    // The host imports what the site has, and then needs no registry.
    spec.settings.images =
      try environment.map { try site.send(ListProviderImages(environment: $0.name, ipam: ipam)) } ?? []
    try invocation.perform([.createCluster(name: name, spec: spec, labels: [:])], first: {})
    if invocation.has("dry-run") { return }
  }
  for operation in try invocation.snapshot.operations
  where operation.spec.target.kind == .cluster && operation.spec.target.name == name && !operation.status.phase.isFinal
  {
    var follower = OperationFollower(site: site, timeoutSeconds: nil, stream: 2, isNew: false)
    _ = try follower.follow(ObjectReference(operation))
  }
  let kubeconfig = try site.send(GetKubeconfig(cluster: name))
  try addManagement(
    PrepareManagement(name: name, kubeconfig: kubeconfig, environment: environment?.name, ipam: ipam), invocation)
}

/// Asks at the terminal whether a site without a management cluster shall get one on a free host. `--yes` does not take a host.
func offerManagement(for spec: Cluster.Spec, named cluster: String, _ invocation: Invocation) throws {
  let site = try invocation.snapshot
  guard let infrastructure = spec.infrastructure, site.managements.isEmpty, site.site.spec.simulation == nil,
    Terminal.canAsk,
    !invocation.has("yes"), !invocation.has("dry-run"), let host = site.freeHosts.first?.name,
    let account = site.accounts.first(named: infrastructure.account),
    account.spec.environment == infrastructure.environment
  else { return }
  // A mistyped value must not cost a host and several minutes.
  try invocation.site.send(CheckEnvironment(name: cluster, spec: spec))
  guard
    isYes(
      Terminal.ask(
        "Cluster API needs a management cluster to create \(cluster). Make one on the free host \(host)? [y/N] "))
  else { return }
  let (name, blueprint) = (
    infrastructure.management ?? "management", try Blueprint(name: cluster, spec: spec, account: account.spec)
  )
  try addManagement(name, on: host, for: blueprint.environment, ipam: blueprint.releases.contains(.ipam), invocation)
}
