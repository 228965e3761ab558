import EaselModel
import EaselSimulation
import EaselYAML
import Testing

@testable import EaselFleet

/// A site that stores whatever its orders submit.
private struct OrderedSite {
  var snapshot: SiteSnapshot
  var ledger = OrderLedger()

  init() throws {
    let site = Site(
      metadata: Metadata(name: "site", uid: "site", createdAt: .zero),
      spec: try OrderSamples.json(OrderSamples.site(1)).decoded())
    snapshot = SiteSnapshot(
      version: 1, site: site, now: .zero, lease: Lease(epoch: 1, holder: "", expiresAt: .zero), engineRuns: true)
    snapshot.clusters.put(
      Cluster(
        metadata: Metadata(name: "edge", uid: "edge", createdAt: .zero),
        spec: try OrderSamples.json(OrderSamples.cluster(1)).decoded()))
    try ledger.includeClusters(of: snapshot)
  }

  func spec(_ kind: Kind) throws -> JSON {
    try kind == .site ? JSON(encoding: snapshot.site.spec) : JSON(encoding: snapshot.clusters.first?.spec)
  }

  /// - Parameter tamper: what admission does to a cluster's spec.
  @discardableResult
  mutating func order(_ kind: Kind, _ spec: JSON?, tamper: (inout Cluster.Spec) -> Void = { _ in }) throws -> OrderPlan
  {
    let manifests = try spec.map { try OrderSamples.manifests(kind, spec: $0) } ?? []
    let input = OrderPlan.Input(manifests, for: Member(key: ""), versions: [])
    let plan = try OrderPlan(input, in: snapshot, ledger: ledger)
    for change in plan.changes {
      if case .configureSite(let spec, _) = change.intent { snapshot.site.spec = snapshot.site.stored(spec) }
      guard case .changeCluster(_, let spec, _, _) = change.intent, var cluster = snapshot.clusters.first else {
        continue
      }
      cluster.spec = spec
      tamper(&cluster.spec)
      snapshot.clusters.put(cluster)
    }
    ledger = try OrderLedger(json: JSONWriter.encode(plan.ledger(after: snapshot)))
    return try OrderPlan(input, in: snapshot, ledger: ledger)
  }
}

struct OrderPlanTests {
  /// A file cannot leave these out of their objects.
  private static let required = [
    ["profile", "name"], ["profile", "version"], ["infrastructure", "environment"], ["infrastructure", "account"],
    ["simulation", "seed"], ["simulation", "faultRate"],
  ]

  private func sample(_ kind: Kind, _ number: Int) throws -> JSON {
    try OrderSamples.json(kind == .site ? OrderSamples.site(number) : OrderSamples.cluster(number))
  }

  @Test func `the samples have every field, with two values`() throws {
    #expect(try OrderSamples.gaps(in: sample(.site, 1).decoded(as: Site.Spec.self)) == [])
    #expect(try OrderSamples.gaps(in: sample(.cluster, 1).decoded(as: Cluster.Spec.self)) == [])
    for kind in [Kind.site, .cluster] {
      let (first, second) = try (sample(kind, 1), sample(kind, 2))
      #expect(first.fieldPaths.filter { first[path: $0] == second[path: $0] } == [])
    }
  }

  @Test(arguments: [Kind.site, .cluster])
  func `an order changes the fields that it names or says why not, and no others, and a revert undoes that`(kind: Kind)
    throws
  {
    let (first, second) = try (sample(kind, 1), sample(kind, 2))
    let paths = first.fieldPaths
    var random = RandomSource(seed: 1)
    for chosen in paths.map({ [$0] }) + (0..<40).map({ _ in paths.filter { _ in random.chance() < 0.2 } }) {
      var (order, expected) = (JSON.object([:]), first)
      for path in Self.required where chosen.contains(where: { $0[0] == path[0] }) {
        order[path: path] = first[path: path]
      }
      for path in chosen {
        order[path: path] = second[path: path]
        expected[path: path] = second[path: path]
      }
      var site = try OrderedSite()
      let before = try site.spec(kind)
      let plan = try site.order(kind, order)
      let wanted =
        try kind == .site
        ? JSON(encoding: expected.decoded(as: Site.Spec.self)) : JSON(encoding: expected.decoded(as: Cluster.Spec.self))
      let missed = try site.spec(kind).realDifferences(to: wanted).map { $0.path.joined(separator: ".") }
      #expect(
        missed.allSatisfy { path in plan.unused.contains { $0.contains("spec.\(path) ") } }, "\(chosen): \(missed)")
      #expect(plan.diverged.isEmpty && plan.changes.isEmpty, "\(chosen)")
      // A whole definition stays when its file is deleted, and a count of logins never falls.
      guard order.profile == .null || order.kubernetesVersion == .null else { continue }
      try site.order(kind, nil)
      #expect(try site.spec(kind).differences(to: before).allSatisfy { $0.path.last == "loginRevision" }, "\(chosen)")
    }
  }

  @Test func `a pool keeps the fields that no order has named, and loses those that leave its definition`() throws {
    var site = try OrderedSite()
    var order: JSON = [
      "profile": ["name": "p1", "version": "1.0.0"], "kubernetesVersion": "v1.33.1", "variables": ["a": "v1"],
      "pools": [["name": "workers", "replicas": 7, "labels": ["b": "new"]]],
    ]
    let before = try site.spec(.cluster)
    try site.order(.cluster, order)
    #expect(try before.differences(to: site.spec(.cluster)).map(\.path.last) == ["b", "replicas"])
    order.pools = [["name": "workers", "replicas": 7]]
    order.variables = .null
    try site.order(.cluster, order)
    #expect(try before.differences(to: site.spec(.cluster)).map(\.path.last) == ["replicas", "a"])
  }

  @Test func `a site that stores something else than the order names has diverged`() throws {
    var site = try OrderedSite()
    let plan = try site.order(.cluster, ["controlPlane": ["replicas": 3]]) { $0.controlPlane.replicas = 5 }
    #expect(plan.diverged == ["cluster/edge"] && plan.differences[0].contains("5 at the site, 3 in the fleet"))
  }

  /// Sites of earlier releases refuse an order with a new field, and `OrderFormat` lets headquarters know that before.
  @Test func `the fields of an order are those that its format knows`() throws {
    let counts = try [sample(.site, 1).fieldPaths.count, sample(.cluster, 1).fieldPaths.count]
    #expect(counts == [22, 63], "list the new fields in OrderFormat, then count them here")
  }
}
