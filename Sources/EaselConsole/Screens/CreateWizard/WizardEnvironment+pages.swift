internal import EaselClusterAPI
internal import EaselModel
internal import EaselTerminal

/// The pages on which the environment and its fields are filled in.
extension WizardEnvironment {
  private static let ownHosts = "hosts"

  func choice() -> EaselTerminal.Field {
    EaselTerminal.Field(
      "environment", tr("Environment"),
      .choice(Choice(Environment.all.map { Option($0.name, $0.title) }, chosen: [name])),
      help: tr("Cluster API creates the machines there and replaces those that fail."), isPermanent: true)
  }

  /// The wizard's first question.
  func place(_ site: SiteSnapshot?) -> EaselTerminal.Field {
    let free = site?.freeHosts.count ?? 0
    let hosts = Option(
      Self.ownHosts, tr("This site's hosts"), detail: tr(free, one: "\(free) is free", other: "\(free) are free"))
    return EaselTerminal.Field(
      "place", tr("It runs on"),
      .choice(
        Choice([hosts] + Environment.all.map { Option($0.name, $0.title) }, chosen: [isUsed ? name : Self.ownHosts])),
      help: tr("Your own machines and boxes, or an environment in which Cluster API creates the machines."),
      isPermanent: true)
  }

  func fields(_ site: SiteSnapshot?) -> [EaselTerminal.Field] {
    var fields: [EaselTerminal.Field] = []
    let accounts = accounts(site)
    if accounts.count > 1 {
      fields.append(
        EaselTerminal.Field(
          "account", tr("Account"), .choice(Choice(accounts.map { Option($0, $0) }, chosen: [accountName(site)])),
          help: tr("The account whose credentials are used."), isPermanent: true))
    }
    let managements = (site?.managements ?? []).map(\.name)
    if managements.count > 1 {
      fields.append(
        EaselTerminal.Field(
          "management", tr("Created by"), .choice(Choice(managements.map { Option($0, $0) }, chosen: [management])),
          help: tr("The management cluster, until the new cluster manages itself."), isPermanent: true))
    }
    if accounts.isEmpty { fields += accountFields(site) }
    return fields + environment.fields.filter(isShown).sorted { !$0.isExtra && $1.isExtra }.map(field)
  }

  func accountFields(_ site: SiteSnapshot?) -> [EaselTerminal.Field] {
    var fields = environment.accountFields.filter { !$0.isExtra }.map(field)
    guard !Self.isSimulated(site), let needed = environment.credentials else { return fields }
    fields.append(
      EaselTerminal.Field(
        "credentialsFile", tr("Credentials"), .text(TextField(credentialsFile, limit: 400)),
        help: tr("The path of \(needed.file.title). The credentials are stored encrypted."),
        standard: defaultPath ?? "", path: .input))
    for key in needed.file.canBeTyped ? needed.keys : [] {
      fields.append(
        EaselTerminal.Field(
          "credential.\(key)", FieldLabel.text(for: key),
          .text(TextField(credentials.values[key] ?? "", isSecret: true)),
          help: tr("It is stored encrypted and never shown.")))
    }
    return fields
  }

  /// Certificates come from files, on the command line.
  private func isShown(_ field: EaselClusterAPI.Field) -> Bool { field.form != .certificates }

  private func field(_ field: EaselClusterAPI.Field) -> EaselTerminal.Field {
    let value: FieldValue
    if case .choice(let choices) = field.form {
      value = .choice(Choice(choices.map { Option($0, $0) }, chosen: [values[field.name] ?? choices[0]]))
    } else {
      value = .text(TextField(values[field.name] ?? "", limit: 1000))
    }
    return EaselTerminal.Field(
      "environment.\(field.name)", FieldLabel.text(for: field.name), value, help: "\(field.help).",
      placeholder: field.example,
      standard: field.standard ?? "", isPermanent: field.isPermanent)
  }

  /// Takes a field of one of its pages.
  mutating func take(_ field: EaselTerminal.Field) {
    let parts = field.id.split(separator: ".", maxSplits: 1).map(String.init)
    switch parts[0] {
    case "environment" where parts.count == 2: values[parts[1]] = field.typed.isEmpty ? nil : field.typed
    case "credential" where parts.count == 2: credentials.values[parts[1]] = field.typed.isEmpty ? nil : field.typed
    case "place":
      isUsed = field.text != Self.ownHosts
      if isUsed { name = field.text }
    case "environment": name = field.text
    case "account": account = field.text
    case "management": management = field.text
    case "credentialsFile": credentialsFile = field.typed
    default: break
    }
  }

  func paths() -> FieldPaths {
    let values = (environment.accountFields + environment.fields).map {
      ("spec.infrastructure.values.\($0.name)", "environment.\($0.name)")
    }
    let typed = (environment.credentials?.keys ?? []).map {
      ("spec.infrastructure.credentials.\($0)", "credential.\($0)")
    }
    return FieldPaths(fields: values + typed + [("spec.infrastructure.credentials", "credentialsFile")])
  }
}
