import EaselClusterAPI
import EaselModel
import EaselPlans
import EaselSiteAPI
import EaselSimulation
import EaselTerminal
import FoundationEssentials

@testable import EaselConsole

/// The console's dependencies in memory. Plans come from the real engine; a test replaces the responses that it is about.
struct FakeServices: Sendable {
  var storedInvitations: [Invitation] = []
  private static let unavailable = EaselError(.failed, reported: "Unavailable", "this test does not provide it")

  var createSite: @Sendable (SiteChoice) async throws -> any SiteAccess = { _ in throw unavailable }
  var startEngine: @Sendable () throws -> Void = {}
  var leader: @Sendable (String) -> (process: Int, startedAt: Timestamp)? = { _ in nil }
  var isLeaderGone: @Sendable (Lease) -> Bool = { _ in false }
  var otherBuild: @Sendable (String) -> OtherBuild? = { _ in nil }
  var preview: (@Sendable ([Intent]) throws -> [PlanPreview])?
  var versions: @Sendable (SiteSnapshot) -> [KubernetesVersion] = {
    $0.site.spec.simulation == nil ? [] : VersionCatalog.simulatedVersions
  }
  var published: @Sendable (SiteSnapshot) throws -> [KubernetesVersion] = { _ in [] }
  var contentFolder: @Sendable (SiteSnapshot) -> String = { $0.site.spec.contentDirectory ?? "" }
  var content: @Sendable (SiteSnapshot) throws -> SiteContent = {
    SiteContent(path: $0.site.spec.contentDirectory ?? "", index: ContentIndex())
  }
  var readContent: @Sendable (String) throws -> (path: String, index: ContentIndex) = { _ in throw unavailable }
  var verify: @Sendable (ContentIndex.Item, SiteSnapshot) throws -> Void = { _, _ in }
  var transfer: @Sendable () -> ContentTransfer? = { nil }
  var size: @Sendable (String, SiteSnapshot) throws -> (version: String, words: String) = { _, _ in throw unavailable }
  var startTransfer: @Sendable (ContentTransfer.Source, SiteSnapshot) throws -> Void = { _, _ in throw unavailable }
  var stopTransfer: @Sendable () -> Void = {}
  var fetchHostKey: @Sendable (HostAddress) async throws -> String = { _ in throw unavailable }
  var choices: @Sendable (ChoicesQuestion) throws -> [Choices.Item] = { _ in throw unavailable }
  var definition: @Sendable (Cluster) -> String = { json(Record($0)) }
  var readDefinitions: @Sendable (String, String) -> DefinitionReading = { _, _ in .init(problems: [unavailable]) }
  var storedPacks: [Pack] = []
  var createProfile: @Sendable (String, ProfileOrigin, String) throws -> CreatedProfileFolder = { _, _, _ in
    throw unavailable
  }
  var readFile: @Sendable (String) throws -> String = { _ in throw unavailable }
  var writeFile: @Sendable (String, String) throws -> Void = { _, _ in throw unavailable }
  var saveFile: @Sendable (String, String) throws -> String = { _, _ in throw unavailable }
  var temporaryFile: @Sendable (String, String) throws -> String = { _, _ in throw unavailable }
  var filesNamed: @Sendable (String) -> [String] = { _ in [] }
  var keepDraft: @Sendable (String, String?) -> Void = { _, _ in }
  var draft: @Sendable (String) -> String? = { _ in nil }
  var themeNames = ThemeLibrary(directories: []).names
  var theme: @Sendable (String) throws -> Theme = { try ThemeLibrary(directories: []).load($0) }
  var keepSettings: @Sendable (ConsoleSettings) throws -> Void = { _ in }
  var localZone: @Sendable (Timestamp) -> LocalZone = { _ in LocalZone(offset: 0, name: "UTC") }
  var runProgram: (@Sendable ([String]) -> Int32)?

  fileprivate var services: Services {
    Services(
      site: self, planner: self, versions: self, content: self, transfers: self, hosts: self, invitations: self,
      accounts: self,
      manifests: self, profiles: self, files: self, drafts: self)
  }

  private static func json(_ record: Record) -> String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return String(decoding: (try? encoder.encode(record.object)) ?? Data(), as: UTF8.self)
  }
}

extension ConsoleEnvironment {
  /// An environment with fake services that respond at once.
  init(site: (any SiteAccess)?, actor: Actor) {
    let fake = FakeServices()
    self.init(site: site, actor: actor, services: fake.services, preferences: fake, process: fake) { $0() }
  }

  var fake: FakeServices {
    get { process as? FakeServices ?? FakeServices() }
    set { (services, preferences, process) = (newValue.services, newValue, newValue) }
  }
}

extension FakeServices: SiteService, PlanService {
  func create(_ choice: SiteChoice, as actor: Actor) async throws -> any SiteAccess { try await createSite(choice) }
  func ensureEngine() throws { try startEngine() }
  func leader(holder: String) -> (process: Int, startedAt: Timestamp)? { leader(holder) }
  func isLeaderGone(of lease: Lease) -> Bool { isLeaderGone(lease) }
  func otherBuild(holder: String) -> OtherBuild? { otherBuild(holder) }
  func plans(
    for intents: [Intent], in site: SiteSnapshot, as actor: Actor, detailed: Bool,
    locate: (Int, EaselError) -> EaselError
  ) throws -> [PlanPreview] {
    if let preview { return try preview(intents) }
    return try Preview.of(intents, as: actor, in: site, tellsPlans: detailed, placing: locate)
  }
}

extension FakeServices: VersionService, ContentService, TransferService {
  func localVersions(in site: SiteSnapshot) -> [KubernetesVersion] { versions(site) }
  func osImages(in site: SiteSnapshot) -> [OSImage] { OSImage.demos }
  func publishedVersions(for site: SiteSnapshot) throws -> [KubernetesVersion] { try published(site) }
  func folder(of site: SiteSnapshot) -> String { contentFolder(site) }
  func content(of site: SiteSnapshot) throws -> SiteContent { try content(site) }
  func inspect(folder: String) throws -> (path: String, index: ContentIndex) { try readContent(folder) }
  func verify(_ item: ContentIndex.Item, in site: SiteSnapshot) throws { try verify(item, site) }
  var current: ContentTransfer? { transfer() }
  func estimate(version: String, for site: SiteSnapshot) throws -> (version: String, words: String) {
    try size(version, site)
  }
  func start(_ source: ContentTransfer.Source, into site: SiteSnapshot) throws { try startTransfer(source, site) }
  func cancel() { stopTransfer() }
}

extension FakeServices: InvitationService {
  func invite() throws -> IssuedInvitation {
    IssuedInvitation(
      Invitation(id: "5f2c91ab", key: "", expiresAt: .never, uses: 1),
      code: "192.0.2.1/K3QF-8ZTM-0D4W-HX72-9BNC-5RAV-E61Y", script: "true")
  }
  func invitations() throws -> [Invitation] { storedInvitations }
  func acceptance(of registration: Registration, in site: SiteSnapshot) throws -> Intent {
    .addHost(
      name: registration.name, spec: Host.Spec(transport: .simulated, address: registration.address), labels: [:])
  }
  func reject(_ registration: Registration) throws { throw Self.unavailable }
}

extension FakeServices: HostService, AccountService {
  func hostKey(at address: HostAddress) async throws -> String { try await fetchHostKey(address) }
  func logIn(to address: HostAddress, trusting key: String) async throws -> HostLogin { throw Self.unavailable }
  func relocate(_ host: Host, to address: String) throws -> Host.Spec {
    var spec = host.spec
    spec.address = address
    return spec
  }

  func choices(for question: ChoicesQuestion) throws -> [Choices.Item] { try choices(question) }
  func check(_ account: Account, credentials: [String: Secret]?) throws -> AccountAnswer { throw Self.unavailable }
  func kubeconfig(at path: String, context: String?, for cluster: Cluster) throws -> Secret { throw Self.unavailable }
  func defaultPath(of file: CredentialsFile) -> String? { nil }
  func readCredentials(at path: String) -> String? { try? readFile(path) }
}

extension FakeServices: ManifestService, ProfileService, FileService, DraftStore {
  func packs() -> [Pack] { storedPacks }
  func createFolder(_ folder: String, from origin: ProfileOrigin, version: String) throws -> CreatedProfileFolder {
    try createProfile(folder, origin, version)
  }
  func manifest(of record: Record) -> String { Self.json(record) }
  func definition(of cluster: Cluster) -> String { definition(cluster) }
  func parse(_ text: String, file: String) -> DefinitionReading { readDefinitions(text, file) }
  func read(path: String) throws -> String { try readFile(path) }
  func write(_ text: String, to path: String) throws { try writeFile(path, text) }
  func saveLog(_ text: String, named name: String) throws -> String { try saveFile(name, text) }
  func completions(of prefix: String) -> [String] { filesNamed(prefix) }
  func text(named name: String) -> String? { draft(name) }
  func save(_ text: String?, named name: String) { keepDraft(name, text) }
  func temporaryFile(named name: String, text: String) throws -> String { try temporaryFile(name, text) }
}

extension FakeServices: Preferences, ConsoleProcess {
  func theme(named name: String) throws -> Theme { try theme(name) }
  func watchThemes(_ changed: @escaping @Sendable (String) -> Void) {}
  func save(_ settings: ConsoleSettings) throws { try keepSettings(settings) }
  func timeZone(at time: Timestamp) -> LocalZone { localZone(time) }
  var about: [AboutLine] { [] }
  var isInteractive: Bool { runProgram != nil }
  func run(_ arguments: [String]) -> Int32 { runProgram?(arguments) ?? -1 }
  func hideInput(_ isHidden: Bool) {}
  func addHostCommand(for address: HostAddress) -> [String] { ["easel", "host", "add", address.name] }
}
