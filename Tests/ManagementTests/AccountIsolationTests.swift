import EaselClusterAPI
import EaselKube
import EaselModel
import SimulatedClusterAPI
import Testing

/// A cluster receives the credentials of its own account and of no other.
@Suite struct AccountIsolationTests {
  @Test(arguments: Environment.all.map { ($0.name, true) } + [("aws", false)])
  func `a pivot carries nothing of another account`(environment: String, labelsSecrets: Bool) async throws {
    let pair = try await AccountPair(Environment.named(environment), labelsSecrets: labelsSecrets)
    for (name, other) in zip(AccountPair.names, AccountPair.names.reversed()) {
      let cluster = try await pair.pivot(name)
      #expect(cluster.objects(.cluster).map(\.name) == [name])
      #expect(cluster.objects(everContaining: AccountPair.marker(other)) == [])
      #expect(cluster.objects(everContaining: AccountPair.marker("management")) == [])
      let own = cluster.objects(everContaining: "key-\(AccountPair.marker(name))")
      #expect(own.count == (pair.environment.credentials == nil ? 0 : 1))
    }
  }

  @Test func `a provider's settings are copied without its credentials`() async throws {
    let (pair, target) = (try await AccountPair(Environment.named("azure")), try APIServer())
    try await pair.copyProviders(to: target, account: nil)
    let secret = try #require(target.object(.secret, "bootstrap", in: pair.providerNamespace))
    #expect(
      secret.data == [
        "AZURE_SYNC_PERIOD": "Mmg=", "AZURE_CLIENT_ID": "", "AZURE_CLIENT_SECRET": "", "client-secret": "",
      ])
  }

  @Test(arguments: [("target", true), ("management", false)])
  func `the target keeps provider credentials only if they are its own`(account: String, isKept: Bool) async throws {
    let (pair, target) = (try await AccountPair(Environment.named("aws")), try APIServer())
    let fields: JSON = ["stringData": ["credentials": .string(AccountPair.marker(account))]]
    let before = try await target.client.create(KubeObject(.secret, "bootstrap", in: pair.providerNamespace, fields))
    try await pair.copyProviders(to: target, account: nil)
    let after = try #require(target.object(.secret, "bootstrap", in: pair.providerNamespace))
    #expect(after.data == (isKept ? before.data : ["credentials": "Cg=="]))
  }

  @Test func `a second management cluster gets the only account of the MAAS provider`() async throws {
    let (pair, target) = (try await AccountPair(Environment.named("maas")), try APIServer())
    try await pair.copyProviders(to: target, account: nil)
    let secret = try #require(target.object(.secret, "bootstrap", in: pair.providerNamespace))
    #expect(secret.data == pair.management.object(.secret, "bootstrap", in: pair.providerNamespace)?.data)
  }
}
