internal import EaselAppliance
internal import EaselModel
internal import EaselTerminal

/// A form of a box's console.
struct BoxForm {
  enum Kind {
    case login, newPassword, join, follow, restore, fleet
    case network(BoxSettings), links(BoxSettings)
    case dataDisk(String, taken: [String])
    case user(BoxUser?, taken: [String])
    case key(of: BoxUser)
  }

  let kind: Kind
  let title: String
  var fields: Form

  /// The same form, which shows the values in effect below those that differ.
  func showingOldValues(of old: BoxForm? = nil) -> BoxForm {
    var form = self
    for field in (old ?? self).fields.fields {
      if case .text(let text) = field.value, text.isSecret { continue }
      form.fields[field.id]?.oldText = field.text
    }
    return form
  }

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
    let form = BoxForm(
      kind: .user(user, taken: status.users.map(\.name)),
      title: user.map { tr("Change \($0.name)") } ?? tr("Add a user"),
      fields: Form(
        (user == nil
          ? [Field("name", tr("Name"), .text(TextField(limit: 32)), help: tr("The audit log shows it."))] : []) + [
            Field("role", tr("Role"), .choice(Choice(roles, chosen: [(user?.role ?? .viewer).rawValue]))),
            secret("password", tr("Password"), help: help), secret("again", tr("Repeat it"), help: help),
          ]))
    return user == nil ? form : form.showingOldValues()
  }

  static func key(of user: BoxUser) -> BoxForm {
    let help = tr("Paste the line of a .pub file. With its key, ssh root@BOX logs in as \(user.name).")
    return BoxForm(
      kind: .key(of: user), title: tr("Add an SSH key of \(user.name)"),
      fields: Form([
        Field("key", tr("Public key"), .text(TextField(limit: 4096)), help: help, placeholder: "ssh-ed25519 AAAA...")
      ]))
  }

  static func newPassword(_ status: BoxStatus) -> BoxForm {
    let help = tr(
      "At least 8 characters; the keyboard layout is \(status.keyboard). Without an administrator's password, only a new installation opens the box."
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
        secret(
          "passphrase", tr("Passphrase"),
          help: tr("The one that was typed when the backup was saved. For a copy, the recovery key.")),
      ]))
  }

  static func fleet(_ status: BoxStatus) -> BoxForm {
    BoxForm(
      kind: .fleet, title: tr("Join a fleet"),
      fields: Form([
        Field(
          "url", tr("Repository"), .text(TextField(limit: 1000)),
          help: tr("Leave it empty if only a stick reaches this site."), placeholder: "git@git.example:shops"),
        Field(
          "name", tr("Name"), .text(TextField(status.hostname, limit: 63)), help: tr("The site's name in the fleet.")),
        Field(
          "id", tr("Fleet's id"), .text(TextField(limit: 40)),
          help: tr("Headquarters knows it. Without it, the site trusts the fleet that it finds first.")),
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

  /// - Parameter disk: its path or stable name.
  static func dataDisk(_ disk: String, title: String, _ status: BoxStatus) -> BoxForm {
    BoxForm(
      kind: .dataDisk(disk, taken: status.dataDisks.map(\.mount)), title: title,
      fields: Form([
        Field(
          "mount", tr("Mount it at"), .text(TextField(limit: 80)),
          help: tr("A folder in /var/mnt, or an empty one in /var/lib such as /var/lib/longhorn."),
          standard: "/var/mnt/data"),
        Field(
          "erase", tr("Type erase"), .text(TextField(limit: 20)),
          help: tr("Everything on the disk is lost. It is encrypted, and only this box can read it.")),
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
    case .fleet:
      let values = ["url", "name", "id"].map { fields.text(of: $0).trimmed }.map { $0.isEmpty ? nil : $0 }
      (errors["name"], errors["id"]) = (
        Membership.problem(name: values[1], fleetID: nil), Membership.problem(name: nil, fleetID: values[2])
      )
      action = .joinFleet(FleetEntry(url: values[0], name: values[1], id: values[2]))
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
    case .network(let settings): action = network(changing: settings, &errors)
    case .links(let settings): action = links(changing: settings, &errors)
    case .dataDisk(let disk, let taken):
      let mount = fields.text(of: "mount").trimmed
      errors["mount"] = BoxStatus.DataDisk.mountProblem(mount, taken: taken)
      errors["erase"] = fields.text(of: "erase").trimmed == "erase" ? nil : tr("type the word erase")
      action = .addDataDisk(disk: disk, mount: mount)
    }
    for field in fields.fields { fields.setError(errors[field.id], for: field.id) }
    guard let first = fields.fields.first(where: { $0.error != nil }) else { return action }
    fields.focus(on: first.id)
    return nil
  }
}
