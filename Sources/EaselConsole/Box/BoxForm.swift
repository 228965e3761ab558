internal import EaselAppliance
internal import EaselModel
internal import EaselTerminal

/// A form of a box's console.
struct BoxForm {
  private enum Kind { case login, newPassword, network, join }

  private let kind: Kind
  let title: String
  var fields: Form

  private static func secret(_ id: String, _ label: String, help: String = "") -> Field {
    Field(id, label, .text(TextField(limit: 200, isSecret: true)), help: help)
  }

  static var login: BoxForm {
    BoxForm(kind: .login, title: tr("Log in"), fields: Form([secret("password", tr("Password"))]))
  }

  static var newPassword: BoxForm {
    let help = tr(
      "At least 8 characters; the keyboard is a US one. Without the password, only a new installation opens the box.")
    return BoxForm(
      kind: .newPassword, title: tr("Choose a password for this box"),
      fields: Form([secret("password", tr("Password"), help: help), secret("again", tr("Repeat it"), help: help)]))
  }

  static var join: BoxForm {
    BoxForm(
      kind: .join, title: tr("Join a site"),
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
    switch kind {
    case .login: action = .logIn(password: fields.text(of: "password"))
    case .join: action = .join(code: fields.text(of: "code"))
    case .newPassword:
      errors["password"] = BoxSettings.passwordProblem(fields.text(of: "password"))
      if fields.text(of: "again") != fields.text(of: "password") { errors["again"] = tr("the passwords differ") }
      action = .setPassword(fields.text(of: "password"))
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
