internal import EaselModel

extension Environment {
  static let vsphere = Environment(
    "vsphere", "VMware vSphere",
    provider: Provider(
      release: "v1.16.1", version: "v1beta2", prefix: "VSphere",
      repository: "kubernetes-sigs/cluster-api-provider-vsphere",
      variables: ["VSPHERE_USERNAME": "", "VSPHERE_PASSWORD": ""],
      emptyCredentials: ["credentials.yaml": "username: ''\npassword: ''"]),
    accountFields: [
      .required("server", "The vCenter's name or address", example: "vcenter.example.com"),
      .optional(
        "thumbprint", "The SHA-1 thumbprint of its certificate (default: it must be signed by a known authority)"),
    ],
    fields: [
      .controlPlaneAddress,
      .required("datacenter", "The datacenter", example: "DC0", permanent: true)
        .chosen(from: inventory("datacenters", of: "Datacenter", examples: ["DC0"])),
      .required("datastore", "The datastore of the machines' disks", example: "LocalDS_0")
        .chosen(from: inventory("datastores", of: "Datastore", examples: ["LocalDS_0", "LocalDS_1"])),
      .required("resourcePool", "The resource pool", example: "DC0_C0/Resources")
        .chosen(from: inventory("resource pools", of: "ResourcePool", examples: ["DC0_C0/Resources"])),
      .required("network", "The port group or network", example: "VM Network")
        .chosen(from: inventory("networks", of: "Network", examples: ["DVPG0", "VM Network"])),
      .required(
        "template", "The virtual machine template with Kubernetes; {version} stands for v1.35.2",
        example: "ubuntu-2404-kube-{version}"
      ).chosen(from: inventory("templates", of: "VirtualMachine", examples: ["ubuntu-2404-kube-{version}"])),
      .optional("folder", "The folder of the machines (default: the datacenter's own)")
        .chosen(from: inventory("folders", of: "Folder", examples: ["kubernetes"])),
      .number("cpus", "Processors of each machine", 2, in: 2...256),
      .number("memoryMiB", "Memory of each machine", 8192, in: 2048...4_194_304),
      .number("diskGiB", "The size of each machine's disk", 40, in: 20...65_536),
      .sshPublicKey,
    ],
    credentials: Credentials(
      keys: ["username", "password"], file: .vsphere,
      check: { vsphere in
        try vsphere.inSession { _ in }
        return .unchecked
      }),
    cloudProvider: "cloud-provider-vsphere"
  ) { cluster in
    let machine: JSON = [
      "server": cluster["server"], "thumbprint": cluster["thumbprint"], "datacenter": cluster["datacenter"],
      "datastore": cluster["datastore"], "resourcePool": cluster["resourcePool"], "folder": cluster["folder"],
      "template": .string(cluster.image("template")), "cloneMode": "linkedClone", "powerOffMode": "trySoft",
      "network": ["devices": [["networkName": cluster["network"], "dhcp4": true]]],
      "numCPUs": cluster.number("cpus"), "memoryMiB": cluster.number("memoryMiB"),
      "diskGiB": cluster.number("diskGiB"),
    ]
    var node = Node(name: "{{ local_hostname }}")
    node.shareAddress(cluster.text("controlPlaneAddress"))
    return Infrastructure(
      cluster: [
        "server": cluster["server"], "thumbprint": cluster["thumbprint"],
        "controlPlaneEndpoint": ["host": cluster["controlPlaneAddress"], "port": 6443],
        "identityRef": ["kind": "Secret", "name": .string(cluster.credentialsSecret)],
      ], controlPlane: machine, workers: machine, node: node)
  }
}

// MARK: What vCenter is asked

/// Objects of a type in the datacenter, by their paths below its folders. The REST API lists no templates: this is the older one, which
/// Cluster API's provider uses too.
private func inventory(_ name: String, of type: String, examples: [String]) -> Choices {
  let isDatacenter = type == "Datacenter"
  return Choices(name, needs: isDatacenter ? [] : ["datacenter"], examples: examples) { vsphere in
    try vsphere.inSession { session in
      let datacenters = try session.objects("Datacenter", below: "<container type=\"Folder\">group-d1</container>")
      if isDatacenter { return datacenters.map { Choices.Item($0.value.name) } }
      guard let id = datacenters.first(where: { $0.value.name == vsphere.values["datacenter"] })?.key else { return [] }
      let container = "<container type=\"Datacenter\">\(XML.escaped(id))</container>"
      let objects = try session.objects(type, below: container)
      let all = try ["Folder", "ComputeResource"].reduce(objects) {
        $0.merging(try session.objects($1, below: container)) { $1 }
      }
      let paths = objects.values.filter { type != "VirtualMachine" || $0.isTemplate }.compactMap { object -> String? in
        var path = [object.name]
        var parent = all[object.parent]
        while let folder = parent {
          path.insert(folder.name, at: 0)
          parent = all[folder.parent]
        }
        // The first folder is the datacenter's own for this type.
        if type == "Folder", path[0] != "vm" || path.count == 1 { return nil }
        return path.dropFirst(path.count > 1 ? 1 : 0).joined(separator: "/")
      }
      return type == "VirtualMachine" ? Choices.Item.images(paths) : paths.map { Choices.Item($0) }
    }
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
  func objects(
    _ type: String, below container: String
  ) throws -> [String: (name: String, parent: String, isTemplate: Bool)] {
    let view = try call(
      "CreateContainerView", on: "ViewManager", "\(container)<type>\(type)</type><recursive>true</recursive>")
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
          object.text("obj"), (values["name"] ?? "", values["parent"] ?? "", values["config.template"] == "true")
        )
      }
    ) { $1 }
  }
}

extension Inquiry {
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
