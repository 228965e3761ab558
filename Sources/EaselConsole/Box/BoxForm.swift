internal import EaselAppliance
internal import EaselModel
internal import EaselTerminal

/// A form of a box's console.
struct BoxForm {
  private enum Kind {
    case login, newPassword, network, join, follow, restore
    case user(BoxUser?, taken: [String])
    case key(of: BoxUser)
  }

  private let kind: Kind
  let title: String
  var fields: Form

  private static func secret(_ id: String, _ label: String, help: String = "") -> Field {
    Field(id, label, .text(TextField(limit: 200, isSecret: true)), help: help)
  }

  /// A box with one user asks for no name.
  static func login(_ status: BoxStatus, name: String = "") -> BoxForm {
    let names =
      status.users.count > 1
      ? [Field("name", tr("Name"), .text(TextField(name, limit: 32)), standard: BoxUser.first.name)] : []
    var fields = Form(names + [secret("password", tr("Password"))])
    if !name.isEmpty { fields.focus(on: "password") }
    return BoxForm(kind: .login, title: tr("Log in"), fields: fields)
  }

  /// - Parameter user: nil for a new one.
  static func user(_ user: BoxUser?, _ status: BoxStatus) -> BoxForm {
    let details = [
      tr("sees everything but secrets"), tr("also scales, upgrades, reboots and repairs"), tr("may do everything"),
    ]
    let roles = zip(UserRole.allCases, details).map { Option($0.rawValue, $0.title, detail: $1) }
    let help =
      user == nil
      ? tr("At least 8 characters. Empty: the user logs in only with an SSH key.")
      : tr("At least 8 characters. Empty: it stays.")
    return BoxForm(
      kind: .user(user, taken: status.users.map(\.name)),
      title: user.map { tr("Change \($0.name)") } ?? tr("Add a user"),
      fields: Form(
        (user == nil
          ? [Field("name", tr("Name"), .text(TextField(limit: 32)), help: tr("The audit log shows it."))] : []) + [
            Field("role", tr("Role"), .choice(Choice(roles, chosen: [(user?.role ?? .viewer).rawValue]))),
            secret("password", tr("Password"), help: help), secret("again", tr("Repeat it"), help: help),
          ]))
  }

  static func key(of user: BoxUser) -> BoxForm {
    let help = tr("Paste the line of a .pub file. With its key, ssh root@BOX logs in as \(user.name).")
    return BoxForm(
      kind: .key(of: user), title: tr("Add an SSH key of \(user.name)"),
      fields: Form([
        Field("key", tr("Public key"), .text(TextField(limit: 4096)), help: help, placeholder: "ssh-ed25519 AAAA...")
      ]))
  }

  static var newPassword: BoxForm {
    let help = tr(
      "At least 8 characters; the keyboard is a US one. Without an administrator's password, only a new installation opens the box."
    )
    return BoxForm(
      kind: .newPassword, title: tr("Choose a password"),
      fields: Form([secret("password", tr("Password"), help: help), secret("again", tr("Repeat it"), help: help)]))
  }

  /// - Parameter files: the site backups that were found.
  static func restore(_ files: [String]) -> BoxForm {
    let options = files.map { Option($0, $0.split(separator: "/").dropFirst(3).joined(separator: "/")) }
    return BoxForm(
      kind: .restore, title: tr("Take over from a site backup"),
      fields: Form([
        Field(
          "file", tr("Backup"), .choice(Choice(options, chosen: Set(files.prefix(1)))),
          help: tr("Make sure that the old site's box stays off.")),
        secret("passphrase", tr("Passphrase"), help: tr("The one that was typed when the backup was saved.")),
      ]))
  }

  static var join: BoxForm { code(.join, tr("Join a site")) }
  static var follow: BoxForm { code(.follow, tr("Follow the site to another box")) }

  private static func code(_ kind: Kind, _ title: String) -> BoxForm {
    BoxForm(
      kind: kind, title: title,
      fields: Form([
        Field(
          "code", tr("Code"), .text(TextField(limit: 350)),
          help: tr(
            "The site shows it: press J on its Hosts tab, or run easel host invite. Case and dashes do not matter."),
          placeholder: "192.0.2.1/ABCD-EFGH-...")
      ]))
  }

  static func network(_ status: BoxStatus) -> BoxForm {
    let settings = status.settings
    func field(_ id: String, _ label: String, _ text: String?, _ help: String, standard: String = "") -> Field {
      Field(id, label, .text(TextField(text ?? "", limit: 250)), help: help, standard: standard)
    }
    let interfaces = status.interfaces.joined(separator: ", ")
    return BoxForm(
      kind: .network, title: tr("Name, network and time"),
      fields: Form([
        field(
          "hostname", tr("Name"), nil, tr("A site keeps the name under which the box has joined."),
          standard: status.hostname),
        field(
          "interface", tr("Interface"), settings.interface,
          tr("Empty: all with DHCP, otherwise the first of \(interfaces).")),
        field(
          "address", tr("Address"), settings.address,
          tr("Such as 192.0.2.10/24. Empty: DHCP. A node's address must not change.")),
        field("gateway", tr("Gateway"), settings.gateway, tr("Only with an address. Empty: none.")),
        field("vlan", tr("VLAN"), settings.vlan.map(String.init), tr("1 to 4094. Empty: untagged.")),
        field(
          "dns", tr("DNS servers"), settings.dns?.joined(separator: " "),
          tr("Addresses, with spaces between. Empty: from DHCP.")),
        field(
          "ntp", tr("Time servers"), settings.ntp?.joined(separator: " "), tr("Empty: from DHCP, otherwise Debian's.")),
        field("time", tr("Set the clock"), nil, tr("In UTC, such as \(Self.clock(status.now)). Empty: leave it.")),
        field(
          "proxy", tr("Proxy"), settings.proxy,
          tr("For downloads and image pulls, such as http://192.0.2.2:3128. Empty: none.")),
      ]))
  }

  static func clock(_ time: Timestamp) -> String { String(time.description.prefix(16)).replacing("T", with: " ") }

  /// What the input asks for; nil if it is invalid, which is then marked.
  mutating func action() -> BoxAction? {
    var errors: [String: String] = [:]
    let action: BoxAction
    let password = fields.text(of: "password")
    if fields.text(of: "again") != password { errors["again"] = tr("the passwords differ") }
    switch kind {
    case .login:
      let name = fields.text(of: "name").trimmed.lowercased()
      action = .logIn(name: name.isEmpty ? BoxUser.first.name : name, password: password)
    case .join: action = .join(code: fields.text(of: "code"))
    case .follow: action = .followSite(code: fields.text(of: "code"))
    case .restore:
      errors["passphrase"] = fields.text(of: "passphrase").isEmpty ? tr("required") : nil
      action = .restoreSite(file: fields.text(of: "file"), passphrase: fields.text(of: "passphrase"))
    case .newPassword:
      errors["password"] = BoxSettings.passwordProblem(password)
      action = .setPassword(password)
    case .user(let old, let taken):
      let name = old?.name ?? fields.text(of: "name").trimmed
      errors["name"] = taken.contains(name) ? tr("the box has this user already") : BoxUser.nameProblem(name)
      errors["password"] = password.isEmpty ? nil : BoxSettings.passwordProblem(password)
      let role = UserRole(rawValue: fields.text(of: "role")) ?? .viewer
      action = .putUser(
        BoxUser(name: name, role: role, keys: old?.keys ?? []), password: password.isEmpty ? nil : password)
    case .key(var user):
      errors["key"] = BoxUser.keyProblem(fields.text(of: "key"))
      user.keys.append(fields.text(of: "key").trimmed)
      action = .putUser(user, password: nil)
    case .network: action = network(&errors)
    }
    for field in fields.fields { fields.setError(errors[field.id], for: field.id) }
    guard let first = fields.fields.first(where: { $0.error != nil }) else { return action }
    fields.focus(on: first.id)
    return nil
  }

  private func network(_ errors: inout [String: String]) -> BoxAction {
    func text(_ id: String) -> String? { fields.text(of: id).trimmed.isEmpty ? nil : fields.text(of: id).trimmed }
    func list(_ id: String) -> [String]? { text(id)?.split { $0 == " " || $0 == "," }.map(String.init) }
    var settings = BoxSettings()
    (settings.hostname, settings.interface, settings.address) = (text("hostname"), text("interface"), text("address"))
    (settings.gateway, settings.dns, settings.ntp, settings.proxy) = (
      text("gateway"), list("dns"), list("ntp"), text("proxy")
    )
    settings.vlan = text("vlan").flatMap { Int($0) }
    for problem in settings.problems { errors[problem.field ?? ""] = problem.message }
    if text("vlan") != nil, settings.vlan == nil { errors["vlan"] = tr("enter a number from 1 to 4094") }
    let time = text("time").flatMap { Timestamp($0.replacing(" ", with: "T") + ($0.count == 16 ? ":00Z" : "Z")) }
    if text("time") != nil, time == nil { errors["time"] = tr("enter a time such as 2030-01-31 14:05") }
    return .configure(settings, time: time)
  }
}
