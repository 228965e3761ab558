import EaselClusterAPI
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI

extension ListChoices: HandledRequest {
  func handle(_ call: Call) throws -> [Choices.Item] {
    var values = question.values
    var credentials = question.credentials.mapValues { Secret($0) }
    if let name = question.account {
      let store = try call.store
      guard let account = try store.read({ try $0.record(.account, name: name) })?.as(Account.self) else { return [] }
      values.merge(account.spec.values) { given, _ in given }
      credentials = try store.read { try $0.secrets(of: ObjectReference(account)) }
    }
    let environment = try Environment.named(question.environment)
    guard let choices = environment.fields.compactMap(\.choices).first(where: { $0.name == question.choices }) else {
      return []
    }
    return try environment.choices(choices, environment.inquiry(values, credentials))

  }
}

extension CheckAccount: HandledRequest {
  func handle(_ call: Call) throws -> AccountAnswer {
    let secrets =
      try credentials?.mapValues(\.secret) ?? call.store.read { try $0.secrets(of: ObjectReference(account)) }
    let environment = try Environment.named(account.spec.environment)
    return try environment.answer(about: account.name, environment.inquiry(account.spec.values, secrets))
  }
}

extension CheckEnvironment: HandledRequest {
  func handle(_ call: Call) throws -> Done {
    guard var settled = spec.infrastructure else { return Done() }
    let environment = try Environment.named(settled.environment)
    settled.values = try Field.settle(
      settled.values, environment.fields, of: environment, at: "spec.infrastructure.values",
      pools: spec.pools.map(\.name),
      isSimulated: false)
    (settled.revision, settled.machineRevision) = (Blueprint.latestRevision, Blueprint.latestRevision)
    var cluster = Cluster(metadata: Metadata(name: name, uid: "new", createdAt: .zero), spec: spec)
    cluster.spec.infrastructure = settled
    try blocking { [cluster, store = try call.store] in
      try await ControllerCluster.preflight(cluster, in: store, log: call.say)
    }
    return Done()
  }
}
