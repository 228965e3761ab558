internal import EaselModel
internal import EaselTerminal

/// What a new cluster needs to pull images behind a proxy or from a private registry, as typed.
struct WizardSettings: Codable, Sendable, Hashable {
  /// By the ids of the fields.
  private var texts: [String: String] = [:]
  private var login = WizardDraft.Unsaved()
  /// The text of the CA file; nil until it is read.
  private var certificates: String?

  static let paths = [
    ("spec.settings.proxy.noProxy", "noProxy"), ("spec.settings.proxy", "proxy"), ("spec.settings.dns", "dns"),
    ("spec.settings.registries[0].ca", "ca"),
    ("spec.settings.registries[0].login", RegistryLogin.id), ("spec.settings.registries[0]", "registry"),
    ("spec.settings.registries", "mirrors"),
  ]

  var fields: [Field] {
    func field(_ id: String, _ label: String, _ help: String, path: PathUse? = nil) -> Field {
      Field(id, label, .text(TextField(texts[id] ?? "", limit: 4096)), help: help, path: path)
    }
    return [
      field("proxy", tr("Proxy"), tr("Optional. For image pulls, such as http://192.0.2.2:3128.")),
      field("noProxy", tr("No proxy for"), tr("Optional. Hosts, domains and networks, separated by blanks.")),
      field(
        "dns", tr("DNS servers"),
        tr("Optional. Up to three addresses that CoreDNS forwards to; otherwise those of the hosts.")),
      field(
        "registry", tr("Registry"), tr("Optional. The host of your own registry, such as registry.example.com:5443.")),
      field(
        "mirrors", tr("It mirrors"),
        tr("Optional. The registries whose images are pulled from yours first, such as docker.io, separated by blanks.")
      ),
      field("ca", tr("CA file"), tr("Optional. Certificates in PEM that are trusted for your registry."), path: .input),
      RegistryLogin.field(login.values[RegistryLogin.id] ?? ""),
    ]
  }

  mutating func take(_ field: Field) {
    guard Self.paths.contains(where: { $0.1 == field.id }) else { return }
    let text = field.typed.isEmpty ? nil : field.typed
    if field.id == "ca", text != texts["ca"] { certificates = nil }
    if field.id == RegistryLogin.id { login.values[field.id] = text } else { texts[field.id] = text }
  }

  /// Not while the path is typed: a box mounts the stick for it.
  mutating func readCertificates(with files: any UserFiles) {
    certificates = texts["ca"].map { files.readCredentials(at: $0.trimmed) ?? certificates ?? "" }
  }

  var result: (settings: Cluster.Settings, secrets: [String: String], errors: [EaselErrorText]) {
    func list(_ id: String) -> [String] { (texts[id] ?? "").split { $0 == " " || $0 == "," }.map(String.init) }
    var (settings, secrets, errors) = (Cluster.Settings(), [String: String](), [EaselErrorText]())
    func fail(_ field: String, _ text: String) {
      errors.append(EaselErrorText(path: "spec.settings.registries[0]" + field, text: text))
    }
    let proxy = texts["proxy"]?.trimmed ?? ""
    (settings.proxy.http, settings.proxy.https, settings.proxy.noProxy, settings.dns.upstreams) = (
      proxy, proxy, list("noProxy"), list("dns")
    )
    var own = Cluster.Settings.Registry(host: texts["registry"]?.trimmed ?? "")
    own.ca = certificates ?? ""
    if certificates == "" { fail(".ca", tr("\(texts["ca"] ?? "") cannot be read")) }
    do { secrets = try RegistryLogin.take(login.values[RegistryLogin.id] ?? "", for: &own, isReplacement: false) } catch
    { fail(".login", error.text) }
    if !own.host.isEmpty {
      settings.registries = [own]
      for host in list("mirrors") { settings[registry: host].mirrors = ["https://\(own.host)"] }
    } else if own.login || texts["ca"] != nil || texts["mirrors"] != nil {
      fail(".host", tr("required"))
    }
    return (settings, secrets, errors)
  }
}
