internal import EaselClusterAPI
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Where Cluster API creates the machines of a new cluster, as typed.
struct WizardEnvironment: Codable, Sendable, Hashable {
  /// False for a cluster on the site's own hosts.
  var isUsed = false
  var name = Environment.all[0].name
  /// One that the site has; empty for a new one.
  var account = ""
  var management = ""
  /// The values of the environment's fields, those of a new account included.
  var values: [String: String] = [:]
  var credentialsFile = ""
  /// The typed credentials of a new account, which are not saved.
  var credentials = WizardDraft.Unsaved()
  /// Whether it is for a new account beside those that the site has.
  var isAnother = false
  private var file = ReadFile()

  private enum CodingKeys: CodingKey {
    case isUsed, name, account, management, values, credentialsFile, credentials
  }

  var environment: Environment { Environment.all.first { $0.name == name } ?? Environment.all[0] }

  /// Nil on the site's own hosts.
  var supportedMinors: KubernetesMinors? { isUsed ? Blueprint.supportedMinors : nil }

  func accounts(_ site: SiteSnapshot?) -> [String] {
    (site?.accounts ?? []).filter { $0.spec.environment == name }.map(\.name)
  }

  /// The first account in an environment is added with its first cluster, and gets its name.
  func isNew(_ site: SiteSnapshot?) -> Bool { isAnother || accounts(site).isEmpty }
  func accountName(_ site: SiteSnapshot?) -> String {
    if isAnother { return account }
    let accounts = accounts(site)
    return accounts.contains(account) ? account : accounts.first ?? name
  }

  static func isSimulated(_ site: SiteSnapshot?) -> Bool { site?.site.spec.simulation != nil }

  /// What takes the place of the profile `kubeadm`; nil on hosts.
  var builtInProfile: (reference: Cluster.ProfileReference, packs: [String])? {
    isUsed ? environment.builtInProfile.map { ($0, environment.packs) } : nil
  }

  private func typed(_ fields: [EaselClusterAPI.Field]) -> [String: String] {
    values.filter { value in fields.contains { $0.name == value.key } }
  }

  // MARK: What it becomes

  func infrastructure(_ site: SiteSnapshot?) -> Cluster.Infrastructure? {
    guard isUsed else { return nil }
    return Cluster.Infrastructure(
      environment: name, account: accountName(site), management: management.isEmpty ? nil : management,
      values: typed(environment.fields))
  }

  /// An account that the site does not have yet.
  struct NewAccount {
    var object: Account
    var credentials: [String: Secret]
    var intent: Intent { .addAccount(name: object.name, spec: object.spec) }
    var secrets: [String: [String: Secret]] { credentials.isEmpty ? [:] : ["account/\(object.name)": credentials] }
  }

  /// The new account, before the cluster that uses it.
  func newAccount(_ site: SiteSnapshot?) -> NewAccount? {
    guard isUsed, isNew(site) else { return nil }
    let found = try? contents(site)
    let spec = Account.Spec(
      environment: name, values: (found?.values ?? [:]).merging(typed(environment.accountFields)) { $1 })
    return NewAccount(
      object: Account(metadata: Metadata(name: accountName(site), uid: "new", createdAt: .zero), spec: spec),
      credentials: (found?.credentials ?? [:]).mapValues { Secret($0) })
  }

  private func contents(_ site: SiteSnapshot?) throws -> CredentialsFile.Contents {
    guard !Self.isSimulated(site), let needed = environment.credentials else {
      return CredentialsFile.Contents(credentials: [:])
    }
    let typed = credentials.values.filter { needed.keys.contains($0.key) }
    if !typed.isEmpty {
      guard let missing = needed.keys.first(where: { typed[$0] == nil }) else {
        return CredentialsFile.Contents(credentials: typed)
      }
      throw EaselError(
        .usage, .noCredentials, tr("enter it too, or use a file"), field: "spec.infrastructure.credentials.\(missing)")
    }
    guard let path = file.path else {
      throw EaselError(.usage, .noCredentials, tr("enter the path of \(needed.file.title)"))
    }
    guard let text = file.text else { throw EaselError(.usage, .fileUnreadable, tr("\(path) cannot be read")) }
    return try needed.file.read(text, values, from: .init(path: path))
  }

  /// - Parameter again: also if it was read before.
  mutating func readFile(_ site: SiteSnapshot?, with files: any UserFiles, again: Bool = false) {
    guard isNew(site), !Self.isSimulated(site), let usual = environment.credentials?.file else { return }
    if !again, file.environment == name, file.typed == credentialsFile { return }
    let defaultPath = files.defaultPath(of: usual)
    let path = credentialsFile.isEmpty ? defaultPath : credentialsFile
    file = ReadFile(
      environment: name, typed: credentialsFile, defaultPath: defaultPath, path: path,
      text: path.flatMap(files.readCredentials))
  }

  /// The credentials file of the environment's own tools, as `readFile` found it.
  var defaultPath: String? { file.defaultPath }

  /// What to ask the environment for choices; nil as long as a value or the credentials are missing for it.
  func question(_ choices: Choices, _ site: SiteSnapshot?) -> ChoicesQuestion? {
    var question = ChoicesQuestion(
      environment: name, choices: choices.name, values: values.filter { choices.needs.contains($0.key) })
    guard question.values.count == choices.needs.count else { return nil }
    guard isNew(site) else {
      question.account = accountName(site)
      return question
    }
    guard let contents = try? contents(site),
      let account = try? EaselClusterAPI.Field.settle(
        contents.values.merging(typed(environment.accountFields)) { $1 }, environment.accountFields, of: environment,
        at: "", isSimulated: Self.isSimulated(site))
    else { return nil }
    question.values.merge(account) { $1 }
    question.credentials = contents.credentials
    return question
  }

  /// - Parameter field: its ID on the form.
  func choices(_ field: String) -> Choices? {
    environment.fields.first { "environment.\($0.name)" == field }?.choices
  }

  func errors(_ site: SiteSnapshot?, profile: Profile?) -> [EaselErrorText] {
    guard var infrastructure = infrastructure(site) else { return [] }
    environment.takeImage(of: profile?.spec.machineLayer, into: &infrastructure)
    return (isNew(site) ? accountErrors(site) : [])
      + errors { try settle(infrastructure.values, environment.fields, site) }
  }

  /// What is wrong with the new account.
  func accountErrors(_ site: SiteSnapshot?) -> [EaselErrorText] {
    var known: [String: String] = [:]
    return errors { known = try contents(site).values }
      + errors {
        try settle(known.merging(typed(environment.accountFields)) { $1 }, environment.accountFields, site)
      }
  }

  private func errors(_ work: () throws -> Void) -> [EaselErrorText] {
    do { try work() } catch let error as EaselError {
      return error.each.map { EaselErrorText(path: $0.field ?? "spec.infrastructure.credentials", text: $0.message) }
    } catch {}
    return []
  }

  private func settle(_ values: [String: String], _ fields: [EaselClusterAPI.Field], _ site: SiteSnapshot?) throws {
    _ = try EaselClusterAPI.Field.settle(
      values, fields, of: environment, at: "spec.infrastructure.values", isSimulated: Self.isSimulated(site))
  }
}

/// A credentials file as it was read. That is no change of the draft.
private struct ReadFile: Sendable, Hashable {
  var environment = ""
  var typed = ""
  var defaultPath: String?
  var path: String?
  var text: String?

  static func == (one: Self, other: Self) -> Bool { true }
  func hash(into hasher: inout Hasher) {}
}
