internal import EaselModel

/// What applications ask of a cluster and do not get: storage, ingress and load balancers.
struct ServiceDiagnosis {
  let cluster: Cluster
  let site: SiteSnapshot

  /// - Parameter others: a broken cluster explains a broken promise.
  func findings(beside others: [Finding]) -> [Finding] {
    guard site.hasCurrentObservation(of: cluster) else { return [] }
    let unserved = cluster.status.observed?.services?.unserved ?? []
    let groups = ClusterServices.Kind.allCases.map { kind in
      unserved.filter { $0.kind == kind && $0.lacksBackend != true }
    }
    let found = (groups + [unserved.filter { $0.lacksBackend == true }]).compactMap(finding)
    return others.contains(where: \.explainsSymptoms) ? found : found + promises
  }

  private var promises: [Finding] {
    guard let promises = cluster.status.check?.promises else { return [] }
    guard promises.failures.isEmpty else {
      let lacksPort = promises.failures.contains { $0.contains(", port 80, ") }
      let hint =
        "if that node's packet filter was flushed, delete the ingress controller's pod there: a new pod gets the rules of its ports again"
      return [
        Finding(
          cause: .checkFailed, summary: "the add-ons do not do what the profile promises",
          evidence: promises.failures + (lacksPort ? [hint] : []),
          since: promises.checkedAt,
          remedies: [
            Remedy(
              check: cluster.name,
              "run it again when the cause is corrected; \(easel: "logs \(cluster.name)/LAYER") shows an add-on's log")
          ])
      ]
    }
    guard let unreached = promises.unreached, !unreached.isEmpty else { return [] }
    return [
      Finding(
        cause: .unserved, severity: .notice, summary: "the ingress does not respond to the site's machine",
        evidence: [
          "it serves the nodes, but the site's machine gets no page from \(unreached.joined(separator: ", "))"
        ],
        remedies: [
          Remedy(
            check: cluster.name,
            "run it again when no firewall blocks port 80; a site behind a jump host can ignore this")
        ])
    ]
  }

  /// - Parameter objects: they lack the same thing.
  private func finding(_ objects: [ClusterServices.Unserved]) -> Finding? {
    guard let first = objects.first else { return nil }
    let word = first.kind == .claim ? "claim" : first.kind.rawValue
    let services = Remedy(kubectl: "get services -A", "lists the Services and their ports, which an Ingress can name")
    return Finding(
      cause: .unserved, severity: .notice,
      summary: "nothing serves the \(word) \(abridged(objects.map(\.name), limit: 1))",
      evidence: objects.prefix(7).map { "\($0.name): \($0.reason)" },
      remedies: first.lacksBackend == true ? [services] : remedies(for: first.kind))
  }

  private func remedies(for kind: ClusterServices.Kind) -> [Remedy] {
    let (pack, thing, classes) =
      switch kind {
      case .claim: ("local-path", "a default storage class", "storageclasses")
      case .ingress: ("traefik-on-nodes", "an ingress controller", "ingressclasses")
      case .loadBalancer, .nodePort: ("metallb --pack metallb-addresses", "a load balancer", "services -A")
      }
    let upgrade = "upgrade cluster \(cluster.name)"
    let range = kind == .loadBalancer ? " --set addresses=FIRST-LAST" : ""
    guard !cluster.spec.profiles.contains(where: { $0.name == Profile.edge.name }) else {
      return [
        kind == .loadBalancer
          ? Remedy(
            easel: upgrade + range, "gives the cluster a range of free addresses of the hosts' subnet, or a larger one")
          : Remedy(
            kubectl: "get \(classes)", "lists the classes that exist: name one of those, or none for the default")
      ]
    }
    return [
      Remedy(
        easel: "\(upgrade) --profile edge\(range)",
        "adds storage, ingress and metrics\(range.isEmpty ? "" : ", and a load balancer")"),
      Remedy(
        easel: "create profile NAME --pack \(pack) --to NAME",
        "writes a profile with only \(thing); apply it, and add it with --addon-profile"),
    ]
  }
}
