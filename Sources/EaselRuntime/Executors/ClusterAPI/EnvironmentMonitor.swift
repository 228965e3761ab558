import EaselClusterAPI
import EaselEngine
import EaselModel

/// Asks the environments what no API server knows: whether credentials still work, why a machine does not join, and whether
/// its image is still published.
/// The clusters of an account share its answer.
struct EnvironmentMonitor {
  /// After which a failed request for the images is repeated.
  static let retryInterval: Duration = .seconds(300)

  private let answers = SharedAnswers<String>(lifetime: .seconds(60), lifetimeOfNil: .seconds(60))
  private let images = SharedAnswers<[KubernetesVersion]>(lifetime: .seconds(3600), lifetimeOfNil: retryInterval)

  func completing(_ observation: ClusterObservation, of uid: UID, in store: any SiteStore) async -> ClusterObservation {
    guard let cluster = try? ControllerCluster(uid, in: store), let account = cluster.account,
      !cluster.credentials.isEmpty
    else { return observation }
    var observed = observation
    observed.credentialsProblem = await ask("\(account.uid) \(account.spec.updatedAt ?? .zero)", cluster) {
      environment, api in
      do { _ = try environment.check(api) } catch let error as EaselError where error.is(.credentialsRefused) {
        return error.message
      }
      return nil
    }
    let late = (observed.machines ?? []).enumerated().filter { _, machine in
      machine.nodeName == nil && machine.waitingSince.map { Timestamp.wallClock().seconds(since: $0) > 60 } == true
    }
    for (index, machine) in late.prefix(3) {
      guard let id = machine.providerID, let since = machine.waitingSince else { continue }
      let error = await ask(machine.name, cluster) { try $0.machineQueries.bootError(of: id, since: since, $1) }
      observed.machines?[index].bootError = error
    }
    return observed
  }

  /// - Returns: the versions that have an image; nil if the cluster has its own, or the environment cannot be asked.
  func publishedVersions(for uid: UID, in store: any SiteStore) async -> [KubernetesVersion]? {
    guard let cluster = try? ControllerCluster(uid, in: store), let account = cluster.account,
      cluster.cluster.status.adopted == nil, !cluster.credentials.isEmpty,
      let region = try? cluster.blueprint().publishedImage?.region
    else { return nil }
    return await images.value(for: "\(account.uid) \(region)") {
      try? await cluster.ask(seconds: 10) { Set(try $0.publishedVersions($1)).sorted() }
    }
  }

  /// - Returns: nil also if the environment cannot be asked.
  private func ask(
    _ key: String, _ cluster: ControllerCluster, _ query: @escaping @Sendable (Environment, Inquiry) throws -> String?
  ) async -> String? {
    await answers.value(for: key) { try? await cluster.ask(seconds: 5) { try query($0.environment, $1) } }
  }
}
