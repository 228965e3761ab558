import EaselClusterAPI
import EaselContent
import EaselSite
import EaselModel
import EaselPlans
import EaselRuntime
import EaselSiteAPI

/// Creates a cluster on one free host, to become a management cluster; or continues with the one that an earlier run has created there.
///
/// - Returns: nil after a dry run.
func managementTarget(
  _ name: String, on host: String, with releases: [ProviderRelease], _ invocation: Invocation, _ gate: LocalSite
) throws -> ManagementTarget? {
  let snapshot = try gate.snapshot()
  guard snapshot.site.spec.simulation == nil else {
    throw EaselError(
      .refused, .simulated, "a simulated site has no management clusters",
      advice: "create clusters in controller mode without one")
  }
  if snapshot.clusters.first(named: name)?.spec.controlPlane.hosts != [host] {
    let profile = try profile(meaning: Profile.builtInName, in: snapshot).reference
    let version = try LocalVersionService(gate.directory) { Terminal.err($0) }.resolve(
      nil, for: [profile], within: Blueprint.supportedMinors, in: snapshot)
    var request = ClusterRequest(profile: profile, version: version)
    request.controlPlaneHosts = [host]
    var spec = request.spec
    // The host imports what the site has, and then needs no registry.
    if let content = try? ContentDirectory(path: gate.directory.contentFolder(of: snapshot.site)) {
      let images = try releases.filter(content.has).flatMap { try content.components(of: $0) { _ in "" }.images }
      spec.settings.images = Set(try images.map { try ImageReference($0).description }).intersection(
        content.present.flatMap(\.images)
      ).sorted()
    }
    try Change(invocation, gate: gate).perform(.createCluster(name: name, spec: spec, labels: [:]))
    if invocation.has("dry-run") { return nil }
  }
  for operation in try gate.snapshot().operations
  where operation.spec.target.kind == .cluster && operation.spec.target.name == name && !operation.status.phase.isFinal
  {
    var follower = OperationFollower(gate: gate, timeoutSeconds: nil, stream: 2, isNew: false)
    _ = try follower.follow(ObjectReference(operation))
  }
  return try ManagementTarget(kubeconfig: Secret(kubeconfig(of: name, in: gate, invocation)))
}

/// Asks at the terminal whether a site without a management cluster shall get one on a free host. `--yes` does not take a host.
func offerManagement(for spec: Cluster.Spec, named cluster: String, _ invocation: Invocation, _ gate: LocalSite)
  throws
{
  let site = try gate.snapshot()
  guard let infrastructure = spec.infrastructure, site.managements.isEmpty, site.site.spec.simulation == nil,
    Terminal.canAsk,
    !invocation.has("yes"), !invocation.has("dry-run"), let host = site.freeHosts.first?.name,
    let account = site.accounts.first(named: infrastructure.account),
    account.spec.environment == infrastructure.environment
  else { return }
  // A mistyped value must not cost a host and several minutes.
  try spec.preflight(as: cluster, in: gate)
  guard
    isYes(
      Terminal.ask(
        "Cluster API needs a management cluster to create \(cluster). Make one on the free host \(host)? [y/N] "))
  else { return }
  let (name, blueprint) = (
    infrastructure.management ?? "management", try Blueprint(name: cluster, spec: spec, account: account.spec)
  )
  guard let target = try managementTarget(name, on: host, with: blueprint.releases, invocation, gate) else { return }
  try addManagement(name, target, for: blueprint.environment, with: blueprint.releases, invocation, gate)
}
