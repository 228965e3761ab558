internal import EaselAppliance
internal import EaselModel
internal import EaselTerminal

/// The two forms of a box's settings. Each keeps the values that only the other one has.
extension BoxForm {
  private static func field(_ id: String, _ label: String, _ text: String?, _ help: String, standard: String = "")
    -> Field
  {
    Field(id, label, .text(TextField(text ?? "", limit: 250)), help: help, standard: standard)
  }

  /// - Parameter proposal: shown in the place of the box's settings.
  static func network(_ status: BoxStatus, proposal: BoxSettings? = nil) -> BoxForm {
    let settings = proposal ?? status.settings
    let interfaces = status.interfaces.joined(separator: ", ")
    return BoxForm(
      kind: .network(settings), title: tr("Name, network and time"),
      fields: Form([
        field(
          "hostname", tr("Name"), nil, tr("A site keeps the name under which the box has joined."),
          standard: status.hostname),
        field(
          "interface", tr("Interface"), settings.interface,
          settings.bond == nil
            ? tr("Empty: all with DHCP, otherwise the first of \(interfaces).") : tr("Empty: the bond.")),
        field(
          "address", tr("Address"), settings.address,
          tr(
            "Such as 192.0.2.10/24. Empty: DHCP. A node's address must not change, and DHCP must not give it to another."
          )
        ),
        field("gateway", tr("Gateway"), settings.gateway, tr("Only with an address. Empty: none.")),
        field("vlan", tr("VLAN"), settings.vlan.map(String.init), tr("1 to 4094. Empty: untagged.")),
        field(
          "dns", tr("DNS servers"), settings.dns?.joined(separator: " "),
          tr("Addresses, with spaces between. Empty: from DHCP.")),
        field(
          "ntp", tr("Time servers"), settings.ntp?.joined(separator: " "), tr("Empty: from DHCP, otherwise Debian's.")),
        field(
          "time", tr("Set the clock"), nil,
          status.isClockUnset
            ? tr("The clock is not set. Enter the time in UTC, such as \(Self.clock(status.now)).")
            : tr("In UTC, such as \(Self.clock(status.now)). Empty: leave it.")),
        field(
          "proxy", tr("Proxy"), settings.proxy,
          tr("For downloads and image pulls, such as http://192.0.2.2:3128. Empty: none.")),
      ])
    ).showingOldValues(of: proposal == nil ? nil : network(status))
  }

  static func links(_ status: BoxStatus) -> BoxForm {
    let (settings, interfaces) = (status.settings, status.interfaces.joined(separator: ", "))
    let details = [
      tr("works with any switch"), tr("needs LACP on the switch"), tr("needs a static link aggregation"),
      tr("balances with any switch"),
    ]
    let modes = zip(BoxSettings.bondModes, details).map { Option($0, $0, detail: $1) }
    return BoxForm(
      kind: .links(settings), title: tr("Bond, second interface and routes"),
      fields: Form([
        field(
          "bond", tr("Bond"), settings.bond?.joined(separator: " "),
          tr("Two or more of \(interfaces), with spaces between. The bond gets the box's address. Empty: none.")),
        Field(
          "bondMode", tr("Its mode"), .choice(Choice(modes, chosen: [settings.bondMode ?? BoxSettings.bondModes[0]]))),
        field(
          "secondInterface", tr("Second interface"), settings.secondInterface,
          tr("One of \(interfaces), for another network such as the storage's. Empty: none.")),
        field("secondAddress", tr("Its address"), settings.secondAddress, tr("Such as 198.51.100.10/24. Empty: DHCP.")),
        field(
          "routes", tr("Routes"), settings.routes?.joined(separator: ", "),
          tr("Such as 10.0.0.0/8 via 192.0.2.1, with commas between. Empty: none.")),
      ])
    ).showingOldValues()
  }

  private func text(_ id: String) -> String? { fields.text(of: id).trimmed.isEmpty ? nil : fields.text(of: id).trimmed }
  private func list(_ id: String) -> [String]? { text(id)?.split { $0 == " " || $0 == "," }.map(String.init) }

  /// A value that conflicts with one of the other form is marked at the last field.
  private func mark(_ settings: BoxSettings, in errors: inout [String: String]) {
    for problem in settings.problems {
      errors[fields[problem.field ?? ""]?.id ?? fields.fields.last?.id ?? ""] = problem.message
    }
  }

  func network(changing old: BoxSettings, _ errors: inout [String: String]) -> BoxAction {
    var settings = old
    (settings.hostname, settings.interface, settings.address) = (text("hostname"), text("interface"), text("address"))
    (settings.gateway, settings.dns, settings.ntp, settings.proxy) = (
      text("gateway"), list("dns"), list("ntp"), text("proxy")
    )
    settings.vlan = text("vlan").flatMap { Int($0) }
    mark(settings, in: &errors)
    if text("vlan") != nil, settings.vlan == nil { errors["vlan"] = tr("enter a number from 1 to 4094") }
    let time = text("time").flatMap { Timestamp($0.replacing(" ", with: "T") + ($0.count == 16 ? ":00Z" : "Z")) }
    if text("time") != nil, time == nil { errors["time"] = tr("enter a time such as 2030-01-31 14:05") }
    return .configure(settings, time: time)
  }

  func links(changing old: BoxSettings, _ errors: inout [String: String]) -> BoxAction {
    var settings = old
    settings.bond = list("bond")
    settings.bondMode = settings.bond == nil ? nil : text("bondMode")
    // Without its bond, the address moves to the first of its interfaces.
    settings.interface = settings.bond == nil ? old.interface ?? old.bond?.first : nil
    (settings.secondInterface, settings.secondAddress) = (text("secondInterface"), text("secondAddress"))
    settings.routes = text("routes")?.split(separator: ",").map { String($0).trimmed }
    mark(settings, in: &errors)
    return .configure(settings, time: nil)
  }
}
