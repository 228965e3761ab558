import EaselAppliance
import EaselClusterAPI
import EaselModel
import EaselPlans
import EaselSimulation
import EaselSiteAPI
import EaselTerminal
import FoundationEssentials
import Synchronization

@testable import EaselConsole

/// The console's dependencies in memory. Plans come from the real engine; a test replaces the responses that it is about.
struct FakeServices: Sendable {
  var storedInvitations: [Invitation] = []
  static let unavailable = EaselError(.failed, reported: "Unavailable", "this test does not provide it")

  /// Answers a request in the place of `FakeClient`, unless it returns nil.
  var reply: @Sendable (any SiteRequest) throws -> Any? = { _ in nil }
  var createSite: @Sendable (CreateSite) throws -> any FakeSite = { _ in throw unavailable }
  var startEngine: @Sendable () throws -> Void = {}
  var leader: EngineLeader?
  var role = UserRole.administrator
  var writeError: EaselError?
  var preview: (@Sendable ([Intent]) throws -> [PlanPreview])?
  var versions: @Sendable (SiteSnapshot) -> [KubernetesVersion] = {
    $0.site.spec.simulation == nil ? [] : VersionCatalog.simulatedVersions
  }
  var published: @Sendable (SiteSnapshot) throws -> [KubernetesVersion] = { _ in [] }
  var contentFolder: @Sendable (SiteSnapshot) -> String = { $0.site.spec.contentDirectory ?? "" }
  var content: @Sendable (SiteSnapshot) throws -> SiteContent = {
    SiteContent(path: $0.site.spec.contentDirectory ?? "", index: ContentIndex())
  }
  var readContent: @Sendable (String) throws -> SiteContent = { _ in throw unavailable }
  var verify: @Sendable (_ path: String) throws -> Void = { _ in }
  var size: @Sendable (String) throws -> DownloadEstimate = { _ in throw unavailable }
  var transfer: @Sendable (any SiteRequest, RequestObserver) throws -> Never = { _, _ in throw unavailable }

  var fetchHostKey: @Sendable (Host.Spec) throws -> String = { _ in throw unavailable }
  var choices: @Sendable (ChoicesQuestion) throws -> [Choices.Item] = { _ in throw unavailable }
  var definition: @Sendable (Cluster) -> String = { json(Record($0)) }
  var readDefinitions: @Sendable (String, String) -> DefinitionReading = { _, _ in .init(problems: [unavailable]) }
  var storedPacks: [Pack] = []
  var createProfile: @Sendable (String, ProfileOrigin, String) throws -> CreatedProfileFolder = { _, _, _ in
    throw unavailable
  }
  var readFile: @Sendable (String) throws -> String = { _ in throw unavailable }
  var writeFile: @Sendable (String, String) throws -> Void = { _, _ in throw unavailable }
  var storedSticks: @Sendable () -> [Stick] = { [] }
  var folders: [String: [String]] = ["/home/alice": []]
  /// Whether clusters have the simulated load and pods.
  var monitors = false
  var hasEdge: Bool?
  var temporaryFile: @Sendable (String, String) throws -> String = { _, _ in throw unavailable }
  var filesNamed: @Sendable (String) -> [String] = { _ in [] }
  var keepDraft: @Sendable (String, String?) -> Void = { _, _ in }
  var draft: @Sendable (String) -> String? = { _ in nil }
  var themeNames = ThemeLibrary(directories: []).names
  var theme: @Sendable (String) throws -> Theme = { try ThemeLibrary(directories: []).load($0) }
  var keepSettings: @Sendable (ConsoleSettings) throws -> Void = { _ in }
  var localZone: @Sendable (Timestamp) -> LocalZone = { _ in LocalZone(offset: 0, name: "UTC") }
  var runProgram: (@Sendable ([String]) -> Int32)?

  private static func json(_ record: Record) -> String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return String(decoding: (try? encoder.encode(record.object)) ?? Data(), as: UTF8.self)
  }
}

extension ConsoleEnvironment {
  /// An environment with fake services that respond at once.
  init(site: (any FakeSite)?, actor: Actor) {
    let fake = FakeServices()
    self.init(
      client: FakeClient(site, as: actor, fake), hasSite: site != nil, files: fake, preferences: fake, process: fake
    ) { $0() }
  }

  var fake: FakeServices {
    get { process as? FakeServices ?? FakeServices() }
    set {
      (files, preferences, process) = (newValue, newValue, newValue)
      if let old = client as? FakeClient { client = FakeClient(old.site.withLock { $0 }, as: old.actor, newValue) }
    }
  }
}

extension FakeServices: UserFiles {
  func absolute(_ path: String) -> String { path == "." || path == "~" ? "/home/alice" : path }
  func kubeconfig(at path: String, context: String?) throws -> SentSecret { throw Self.unavailable }
  func defaultPath(of file: CredentialsFile) -> String? { nil }
  func readCredentials(at path: String) -> String? { try? readFile(path) }

  func packs() -> [Pack] { storedPacks }
  func createFolder(_ folder: String, from origin: ProfileOrigin, version: String) throws -> CreatedProfileFolder {
    try createProfile(folder, origin, version)
  }
  func manifest(of record: Record) -> String { Self.json(record) }
  func definition(of cluster: Cluster) -> String { definition(cluster) }
  func parse(_ text: String, file: String) -> DefinitionReading { readDefinitions(text, file) }
  func read(path: String) throws -> String { try readFile(path) }
  func write(_ text: String, to path: String) throws { try writeFile(path, text) }
  func write(_ secret: Secret, to path: String) throws { try writeFile(path, secret.text) }
  func sticks() -> [Stick] { storedSticks() }
  func entries(of folder: String) throws -> [String] {
    guard let names = folders[folder] else { throw Self.unavailable }
    return names
  }
  func using<Value>(_ paths: [String], writes: Bool, _ work: () throws -> Value) throws -> (value: Value, note: String)
  {
    (
      try work(),
      paths.contains { path in sticks().contains { path.hasPrefix($0.folder) } } ? "You can pull the stick now." : ""
    )
  }
  func completions(of prefix: String) -> [String] { filesNamed(prefix) }
  func draft(named name: String) -> String? { draft(name) }
  func saveDraft(_ text: String?, named name: String) { keepDraft(name, text) }
  func temporaryFile(named name: String, text: String) throws -> String { try temporaryFile(name, text) }
}

extension FakeServices: Preferences, ConsoleProcess {
  func theme(named name: String) throws -> Theme { try theme(name) }
  func watchThemes(_ changed: @escaping @Sendable (String) -> Void) {}
  func save(_ settings: ConsoleSettings) throws { try keepSettings(settings) }
  func timeZone(at time: Timestamp) -> LocalZone { localZone(time) }
  var hostName: String { "this-machine" }
  var about: [AboutLine] { [] }
  var isInteractive: Bool { runProgram != nil }
  func run(_ arguments: [String]) -> Int32 { runProgram?(arguments) ?? -1 }
  func hideInput(_ isHidden: Bool) {}
  func consoleCommand(for url: String) -> [String] { ["easel", "--site", url] }
  func addHostCommand(for address: HostAddress) -> [String] { ["easel", "host", "add", address.name] }
}
