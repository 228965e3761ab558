internal import EaselModel
internal import FoundationEssentials

/// The REST API lists no templates: this is the older one, which Cluster API's provider uses too.
enum VSphereAPI {
  static func inventory(_ name: String, of type: String, examples: [String]) -> Choices {
    Choices(name, needs: type == "Datacenter" ? [] : ["datacenter"], examples: examples) { vsphere in
      let names = try vsphere.inventory(with: [type]).choices(type, in: vsphere.values["datacenter"] ?? "")
      return type == "VirtualMachine" ? Choices.Item.images(names) : names.map { Choices.Item($0) }
    }
  }

  @Sendable static func permissions(_ vsphere: Inquiry) throws -> Permissions {
    try vsphere.inSession { _ in .unchecked }
  }

  /// The provider writes most of these errors only to its log, and cannot delete a machine whose datacenter or folder it does not find.
  @Sendable static func preflight(_ check: inout Preflight) throws {
    let fields = [
      ("datacenter", "Datacenter", "datacenters"), ("folder", "Folder", "folders"),
      ("datastore", "Datastore", "datastores"),
      ("resourcePool", "ResourcePool", "resource pools"), ("network", "Network", "networks"),
      ("template", "VirtualMachine", "templates"),
    ]
    guard let inventory = try check.ask(about: "the inventory", { try $0.inventory(with: fields.map(\.1)) }) else {
      return
    }
    let datacenter = check.cluster.text("datacenter")
    for (field, type, subject) in fields {
      for group in check.cluster.groups where group.has(field) {
        let value = group.image(field)
        let found = inventory.find(type, value, in: datacenter)
        // A template can also be named by its UUID.
        if found.count == 1 || field == "template" && UUID(uuidString: value) != nil { continue }
        if found.isEmpty {
          check.missing(value, field, of: group, among: subject, inventory.choices(type, in: datacenter))
        } else {
          let paths = found.filter { type != "Folder" || $0.contains("/vm/") }.prefix(5).joined(separator: " or ")
          check.add(
            group.problem(
              field, "\(found.count) \(subject) are named \"\(value)\"", advice: "use the path: \(paths)",
              code: .ambiguous))
        }
        if field == "datacenter" { return }
      }
    }
  }

  static let leftovers = Leftovers("virtual machines") { vsphere, cluster in
    try vsphere.inventory(with: ["VirtualMachine"]).find(
      "VirtualMachine", "\(cluster.name)-*", in: cluster.text("datacenter")
    )
    .filter { cluster.ownsMachine(named: String($0.split(separator: "/").last ?? "")) }
  }
}

private struct Session {
  let inquiry: Inquiry
  var cookie = ""

  func call(_ method: String, on object: String, _ parameters: String = "") throws -> Inquiry.Answer {
    let type = object.prefix(1).uppercased() + object.dropFirst()
    return try inquiry.send(
      Inquiry.Request(
        url: "https://\(inquiry.values["server"] ?? "")/sdk",
        headers: ["Content-Type: text/xml", "SOAPAction: \"urn:vim25/6.5\"", "Cookie: \(cookie)"],
        body: """
          <Envelope xmlns="http://schemas.xmlsoap.org/soap/envelope/" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">\
          <Body><\(method) xmlns="urn:vim25"><_this type="\(type)">\(object)</_this>\(parameters)</\(method)></Body></Envelope>
          """))
  }

  /// All objects of a type, by their IDs.
  func objects(_ type: String) throws -> [String: VSphereInventory.Object] {
    let view = try call(
      "CreateContainerView", on: "ViewManager",
      "<container type=\"Folder\">group-d1</container><type>\(type)</type><recursive>true</recursive>")
    let paths = ["name", "parent"] + (type == "VirtualMachine" ? ["config.template"] : [])
    let answer = try call(
      "RetrieveProperties", on: "propertyCollector",
      """
      <specSet><propSet><type>\(type)</type>\(paths.map { "<pathSet>\($0)</pathSet>" }.joined())</propSet><objectSet>\
      <obj type="ContainerView">\(XML.escaped(view.xml?.first("returnval")?.text ?? ""))</obj><skip>true</skip>\
      <selectSet xsi:type="TraversalSpec"><type>ContainerView</type><path>view</path><skip>false</skip></selectSet>\
      </objectSet></specSet>
      """)
    let found = answer.xml?.first("RetrievePropertiesResponse")?["returnval"] ?? []
    return Dictionary(
      found.map { object in
        let values = Dictionary(object["propSet"].map { ($0.text("name"), $0.text("val")) }) { $1 }
        return (
          object.text("obj"),
          VSphereInventory.Object(
            type: type, name: values["name"] ?? "", parent: values["parent"] ?? "",
            isTemplate: values["config.template"] == "true")
        )
      }
    ) { $1 }
  }
}

extension Inquiry {
  /// The objects of some types, and all that can contain them.
  fileprivate func inventory(with types: [String]) throws -> VSphereInventory {
    try inSession { session in
      VSphereInventory(
        try Set(types + ["Datacenter", "Folder", "ComputeResource"]).sorted().reduce([:]) {
          $0.merging(try session.objects($1)) { $1 }
        })
    }
  }

  /// Logs in, and out again: vCenter keeps forgotten sessions for half an hour.
  fileprivate func inSession<T>(_ work: (Session) throws -> T) throws -> T {
    var session = Session(inquiry: self)
    let (user, password) = (credentials["username"] ?? "", credentials["password"] ?? "")
    let login = try session.call(
      "Login", on: "SessionManager",
      "<userName>\(XML.escaped(user))</userName><password>\(XML.escaped(password))</password>")
    session.cookie = login.headers["set-cookie"]?.split(separator: ";").first.map(String.init) ?? ""
    defer { _ = try? session.call("Logout", on: "SessionManager") }
    return try work(session)
  }
}
