import CSys
import EaselKube
import EaselModel

/// The agent in the cluster: keeps the add-ons as the cluster's custom resource defines them, whoever changes it.
///
/// It has no state of its own. Everything it needs to continue is in the cluster, so it can be killed at any moment.
package struct ClusterAgent: Sendable {
  let cluster: KubeClient
  /// The cluster's name, which is also that of its custom resource.
  let name: String
  /// Different for each agent that runs.
  let identity: String
  /// Seconds that a new version of an add-on has to become healthy.
  package var patience = 600.0
  package var leaseSeconds = 45.0
  var helm = Helm()
  /// For helm, where the way into the cluster is not that of this process.
  package var helmEnvironment: [String: String] {
    get { helm.environment }
    set { helm.environment = newValue }
  }
  /// The program helm, if it is not on the PATH.
  package var helmProgram: String? {
    get { helm.program }
    set { helm.program = newValue }
  }
  /// Applies the sizes and the version of the custom resource; returns false where only a site can.
  package var reconcileMachines: @Sendable (KubeObject, ClusterResource.Spec, KubeClient) async throws -> Bool = {
    _, _, _ in false
  }
  let log: @Sendable (String) -> Void

  package init(_ cluster: KubeClient, name: String, identity: String, log: @escaping @Sendable (String) -> Void) {
    (self.cluster, self.name, self.identity, self.log) = (cluster, name, identity, log)
  }

  /// Runs until its task is cancelled.
  package func run() async throws {
    let leadership = Leadership(
      cluster: cluster, identity: identity, duration: leaseSeconds, renewal: leaseSeconds / 3, log: log)
    while true {
      do { try await leadership.lead { try await work() } } catch let error as EaselError { log(error.description) }
      try await Task.sleep(for: .seconds(Double.random(in: 1...3)))
    }
  }

  private func work() async throws {
    let bell = Bell()
    let namespace = ClusterResource.namespace
    let resources = Followed(
      cluster.watch(
        KubeKind(ClusterResource.apiVersion, ClusterResource.kind), in: namespace, fields: "metadata.name=\(name)"),
      bell: bell, log: log
    ) { $0 }
    let secrets = Followed(
      cluster.watch(
        .secret, in: namespace, fields: "metadata.name=\(ClusterResource.variablesSecret(of: name))"),
      bell: bell, log: log
    ) { $0.data }
    let nodes = Followed(cluster.watch(.node), bell: bell, log: log) { NodeState($0) }
    var addOns = try await AddOns(cluster, name: name, helm: helm, patience: patience, bell: bell, log: log)
    var failures = Attempts()
    var wasDefined = true
    while true {
      try Task.checkCancellation()
      var pause = 3600.0
      let isSynced = resources.isCurrent && secrets.isCurrent && nodes.isCurrent
      let isDefined = !resources.isCurrent || !resources.values.isEmpty
      // Without a definition there is nothing to keep, and nothing is removed.
      if isSynced, let resource = resources.values.first?.value {
        let secret = secrets.values.first?.value ?? .null
        do {
          let spec = try spec(of: resource)
          var machines: Result<Void, EaselError>?
          do { machines = try await reconcileMachines(resource, spec, cluster) ? .success(()) : nil } catch let error
            as EaselError
          {
            (machines, pause) = (.failure(error), 30)
          }
          var report: AddOns.Report?
          var problem: EaselError?
          do { report = try await addOns.pass(spec, secret: secret) } catch let error as EaselError
            where !error.is(.unreachable)
          {
            problem = error
            log(error.description)
            failures.fail(error.description)
            pause = max(1, failures.rest)
          }
          if report != nil || problem != nil {
            let status = StatusReport(
              spec: spec, resource: resource, nodes: Array(nodes.values.values), report: report,
              problem: problem ?? report?.problem,
              machines: machines)
            try await status.write(to: cluster)
          }
          pause = min(pause, report?.nextLook ?? pause)
        } catch let error as EaselError {
          log(error.description)
          failures.fail(error.description)
          pause = max(1, failures.rest)
        }
      }
      if wasDefined, !isDefined { log("the cluster has no definition: its add-ons stay as they are") }
      wasDefined = isDefined
      // Profiles are large, and the next one may be far away.
      csys_trim_memory()
      await bell.wait(seconds: pause)
      // Changes that belong together come together.
      if isSynced { try await Task.sleep(for: .milliseconds(500)) }
    }
  }

  private func spec(of resource: KubeObject) throws -> ClusterResource.Spec {
    do {
      return try JSONWriter.encode(resource.spec).withUnsafeBytes {
        try JSONReader(texts: 64).decode(ClusterResource.Spec.self, from: $0)
      }
    } catch { throw EaselError(.usage, .invalidDefinition, "reading the cluster's definition: \(error)") }
  }
}
