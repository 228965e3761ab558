internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The form of a section of a cluster, which leads to the plan. Only the fields that were changed are written.
struct ClusterSectionScreen: FormScreen {
  private let section: ClusterSection
  private let cluster: Cluster
  private let initial: Form
  private let isNew: Bool
  let title: String
  var form: Form
  private var problem = ""

  var tab: RootTab { .clusters }
  var steps: FormSteps { .only(tr("plan")) }
  var plainIntro: String? { problem.isEmpty ? nil : problem }

  init(_ section: ClusterSection, of cluster: Cluster) {
    let spec = cluster.spec.json
    (self.section, self.cluster, title, isNew) = (section, cluster, section.title(in: spec), section.isNew(in: spec))
    var fields = section.fields.map { field in
      let value = section.value(field.path, in: spec)
      let text = field.syntax.text(of: value)
      return Field(
        field.path, field.label, field.syntax.isFlag ? .flag(text == "yes") : .text(TextField(text, limit: 1 << 16)),
        help: field.help,
        keys: field.syntax.hint,
        placeholder: field.syntax == .file && value != .null ? tr("unchanged") : field.syntax.example,
        path: field.syntax == .file ? .input : nil)
    }
    if section.kind == .registry || section.kind == .network { fields.append(RegistryLogin.field("")) }
    if section.index != nil, !isNew {
      // Another name would be another entry.
      fields.removeFirst()
      fields.append(
        Field(
          "remove", tr("Remove it"), .flag(false), help: tr("The plan shows what that does."),
          keys: FieldSyntax.flag.hint))
    }
    form = Form(fields)
    initial = form
  }

  mutating func validate() {
    problem = ""
    for field in form.fields { form.setError(nil, for: field.id) }
    for field in section.fields where field.syntax == .timeZone {
      // The suggestions stay while the arrows move among them.
      guard case let text = form.text(of: field.path).trimmed, !TimeZoneRules.names.contains(text) else { continue }
      form[field.path]?.suggestions = Suggestions(
        TimeZoneRules.names(like: text).prefix(5).map { Option($0, $0) }, for: text)
    }
  }

  private func changes(_ site: SiteView, _ files: any UserFiles) throws(EaselErrorText) -> ChangeSet {
    var values: [String: JSON] = [:]
    for field in section.fields where form.text(of: field.path) != initial.text(of: field.path) {
      do {
        values[field.path] = try field.syntax.value(of: form.text(of: field.path), read: files.readCredentials)
      } catch {
        throw EaselErrorText(path: field.path, text: error.text)
      }
    }
    let required =
      section.index == nil
      ? [] : section.fields.prefix(section.kind == .volume ? 3 : section.kind == .pool ? 2 : 1).map(\.path)
    if let empty = required.first(where: { form[$0]?.text.trimmed.isEmpty == true }) {
      throw EaselErrorText(path: empty, text: tr("required"))
    }
    let isRemoved = form.text(of: "remove") == "yes"
    guard var spec = try? section.applying(isRemoved ? nil : values, to: cluster.spec) else {
      throw EaselErrorText(
        path: section.fields.last { ($0.syntax == .json || $0.path.hasSuffix(".role")) && values[$0.path] != nil }?.path
          ?? "",
        text: tr("this value does not have the form of the field"))
    }
    var secrets: [String: String] = [:]
    if section.kind == .registry, !isRemoved, let index = section.index {
      let login = form.text(of: RegistryLogin.id)
      if login.isEmpty, spec.settings.registries[index].login, values["settings.registries[].login"] != nil {
        throw EaselErrorText(path: RegistryLogin.id, text: tr("required"))
      }
      secrets = try RegistryLogin.take(login, for: &spec.settings.registries[index], isReplacement: !isNew)
    }
    if section.kind == .network {
      let (login, proxy) = (form.text(of: RegistryLogin.id), Cluster.Settings.Proxy.loginHost)
      if login.isEmpty, spec.settings.proxy.login, values["settings.proxy.login"] != nil {
        throw EaselErrorText(path: RegistryLogin.id, text: tr("required"))
      }
      secrets = try RegistryLogin.take(login, for: &spec.settings[login: proxy], isReplacement: true)
    }
    guard spec != cluster.spec else { throw EaselErrorText(path: "", text: tr("nothing has changed")) }
    if let error = ClusterValidation.check(
      name: cluster.name, spec: spec, insteadOf: cluster.spec, profile: site.profile(of: spec)
    ).first {
      let path = (error.field ?? "").dropFirst("spec.".count).replacing("[\(section.index ?? 0)]", with: "[]")
      throw EaselErrorText(path: section.fields.first { path.hasPrefix($0.path) }?.path ?? "", text: error.message)
    }
    var changes = ChangeSet(
      Intent.changeCluster(name: cluster.name, spec: spec, expecting: cluster.metadata.generation).onto(
        site, from: cluster.spec))
    changes.secrets = secrets.sealed(for: cluster.name)
    return changes
  }

  /// The old values are those that are stored now, as someone else may have changed them since the form opened.
  private func oldAndNewValues(_ site: SiteView) -> [[Span]] {
    let stored = (site.cluster(cluster.name) ?? cluster).spec.json
    func words(_ text: String) -> String { text.trimmed.isEmpty ? tr("none") : text.trimmed }
    let changes = section.fields.filter { form.text(of: $0.path) != initial.text(of: $0.path) }.map { field in
      let old = field.syntax.text(of: section.value(field.path, in: stored))
      return ValueChange(
        label: field.label, old: isNew || field.syntax == .file ? nil : words(old),
        new: words(form.text(of: field.path)))
    }
    return changes.isEmpty ? [] : [[Span(tr("This will change:"), .heading)]] + changes.lines() + [[]]
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "form.clear" { return startOver() }
    guard action == "form.next", let site = surroundings.site else { return [] }
    do {
      let changes = try changes(site, surroundings.files)
      let plan = PlanScreen(
        changes, title: tr("Change \(cluster.name)"), confirm: tr("Change"), tab: tab, preface: oldAndNewValues(site))
      return [.open(plan)]
    } catch {
      if form[error.path] == nil {
        problem = error.text
      } else {
        form.setError(error.text, for: error.path)
        form.focus(on: error.path)
      }
      return []
    }
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    form.draw(below: 1, saying: problem, isProblem: true, most: 4, on: canvas)
  }
}

/// The login of a registry, which is a secret of the site and no part of the definition.
enum RegistryLogin {
  static let id = "login"

  static func field(_ text: String) -> Field {
    Field(
      id, tr("Login"), .text(TextField(text, limit: 8192, isSecret: true)),
      help: tr("The user and the password, such as alice:secret. It is stored encrypted and never shown."))
  }

  /// - Returns: the secret by its name; nothing for an empty text.
  static func take(_ text: String, for registry: inout Cluster.Settings.Registry, isReplacement: Bool)
    throws(EaselErrorText) -> [String: String]
  {
    guard !text.isEmpty else { return [:] }
    guard text.split(separator: ":", maxSplits: 1).count == 2, !text.hasPrefix(":") else {
      throw EaselErrorText(path: id, text: tr("write it as USER:PASSWORD"))
    }
    if isReplacement, registry.login { registry.loginRevision += 1 }
    registry.login = true
    return [registry.loginSecret: text]
  }
}
