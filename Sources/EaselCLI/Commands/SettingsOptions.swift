import EaselModel
import EaselSiteAPI
import EaselYAML
import FoundationEssentials

let registryLoginOption = OptionDefinition.value(
  "registry-login", "HOST=FILE",
  "A registry's login, from a file with USER:PASSWORD; - is standard input, or asks for it",
  repeats: true, completes: .files,
  field: FormField(
    "Logins of registries", example: "docker.io=login.txt",
    help: "A registry, an equals sign and a file with a line such as alice:secret; - as the file asks for it"))

let proxyLoginOption = OptionDefinition.value(
  "proxy-login", "FILE", "The proxy's login, from a file with USER:PASSWORD; - is standard input, or asks for it",
  completes: .files,
  field: FormField(
    "Login of the proxy", example: "login.txt", help: "A file with a line such as alice:secret; - asks for it"))

/// The common settings of a new cluster. A file has all of them: docs/reference/cluster-settings.md.
let settingsOptions: [OptionDefinition] = [
  .value(
    "schedulable", "BOOL", "Whether workloads run on control planes (default: only without workers)",
    choices: ["true", "false"], field: FormField("Pods on control planes", names: ["true": "Yes", "false": "No"])),
  .value(
    "encrypt-secrets", "BOOL", "Encrypt Secrets in etcd, for good (default true, but false in controller mode)",
    choices: ["true", "false"], field: FormField("Encrypt Secrets", standard: "true")),
  .flag("hardened", "Add the audit log and the other settings of the CIS benchmark", field: FormField("Hardened")),
  .value(
    "virtual-ip", "ADDRESS", "A free address of the control planes' subnet that survives any one of them",
    field: FormField("Virtual IP", example: "192.168.1.50")),
  .value(
    "dns", "ADDRESS", "A name server that CoreDNS forwards to (default: those of the host)", repeats: true,
    field: FormField("Name servers", example: "192.168.1.1")),
  .value(
    "proxy", "URL", "The proxy for pulling images", field: FormField("Proxy", example: "http://proxy.example.com:3128")),
  .value(
    "no-proxy", "NAMES", "Hosts, domains and networks to reach without it, separated by commas", repeats: true,
    field: FormField("Without the proxy", example: "example.com,10.0.0.0/8")),
  .value(
    "registry-mirror", "HOST=URL", "A mirror to try before a registry, such as docker.io", repeats: true,
    field: FormField("Mirrors", example: "docker.io=https://mirror.example.com")),
  .value(
    "registry-ca", "HOST=FILE", "The certificate authority of a registry or a mirror", repeats: true, completes: .files,
    field: FormField("Authorities of registries", example: "harbor.example=ca.pem")),
  registryLoginOption, proxyLoginOption,
  .value(
    "image", "IMAGE", "An image that every node gets from the site's content; or the system of boxes, as NAME@NUMBER",
    repeats: true,
    field: FormField(
      "Images", example: "docker.io/library/nginx:1.27",
      help: "An image that every node gets from the site's content; or the system of boxes, such as shop-os@2")),
  .value(
    "cert-san", "NAME", "A further name or address in the API servers' certificate", repeats: true,
    field: FormField("Further names of the API", example: "api.example.com")),
  .value(
    "kubelet-arg", "NAME=VALUE", "A flag of the kubelets, such as max-pods=200", repeats: true,
    field: FormField("Flags of the kubelets", example: "max-pods=200")),
  .value(
    "api-server-arg", "NAME=VALUE", "A flag of the API servers", repeats: true,
    field: FormField("Flags of the API servers", example: "event-ttl=2h")),
]

extension Cluster.Spec {
  mutating func takeUntested(of invocation: Invocation) {
    allowUntested = invocation.has("allow-untested") && !kubernetesVersion.isSupported ? true : nil
    if allowUntested == true, invocation.has("yes"), let warning = kubernetesVersion.untestedWarning {
      Terminal.err("warning: \(warning)")
    }
  }

  /// Takes the values of `settingsOptions`. Admission validates them.
  mutating func takeSettings(of invocation: Invocation, logins: RegistryLoginFiles) throws {
    func list(_ option: String) -> [String] {
      invocation.all(option).flatMap { $0.split(separator: ",").map(\.trimmed) }
    }
    controlPlane.schedulable = invocation.value("schedulable").map { $0 == "true" }
    controlPlane.virtualIP = invocation.value("virtual-ip")
    settings.hardened = invocation.has("hardened")
    settings.encryptSecrets = invocation.value("encrypt-secrets").map { $0 == "true" }
    settings.dns.upstreams = list("dns")
    if let url = invocation.value("proxy") { (settings.proxy.http, settings.proxy.https) = (url, url) }
    settings.proxy.noProxy = list("no-proxy")
    for text in invocation.all("registry-mirror") {
      guard let mark = text.firstIndex(of: "=") else {
        throw invocation.usage("--registry-mirror takes HOST=URL, such as docker.io=https://mirror.example.com")
      }
      settings[registry: String(text[..<mark])].mirrors.append(String(text[mark...].dropFirst()))
    }
    for (host, file) in try pairs(invocation, "registry-ca").sorted(by: <) {
      let text = String(decoding: try readFile(file), as: UTF8.self).withoutByteOrderMark
      guard let certificates = PEM.certificates(in: text) else {
        throw EaselError(
          .usage, .invalidCertificate, "--registry-ca: \(file) is not one or more complete certificates in PEM",
          advice: "give a file without a key; convert DER with: openssl x509 -inform der -in FILE")
      }
      settings[registry: host].ca = PEM.text(of: certificates)
    }
    for host in logins.byHost.keys.sorted() { settings[login: host].login = true }
    settings.images = invocation.all("image").filter { OSImage.Reference($0) == nil }
    settings.apiServer.certSANs = list("cert-san")
    settings.kubelet.extraArgs = try pairs(invocation, "kubelet-arg")
    settings.apiServer.extraArgs = try pairs(invocation, "api-server-arg")
  }
}

/// The values of `--registry-login`. They are never arguments, which other users can read.
struct RegistryLoginFiles {
  private(set) var byHost: [String: Secret] = [:]

  init(_ invocation: Invocation) throws {
    // Not `pairs`, nor the error of `readFile`: they would repeat a password that was given in the place of the file.
    let proxy = Cluster.Settings.Proxy.loginHost
    for value in invocation.all("registry-login") + invocation.all("proxy-login").map({ "\(proxy)=\($0)" }) {
      let parts = value.split(separator: "=", maxSplits: 1).map(String.init)
      guard parts.count == 2, WebAddress.isHost(parts[0]) || parts[0] == proxy, byHost[parts[0]] == nil else {
        throw invocation.usage("--registry-login takes HOST=FILE, once for each registry")
      }
      let (host, file) = (parts[0], parts[1])
      let typed = file == "-" && Terminal.canAsk ? Terminal.askSecret("USER:PASSWORD for \(host): ") : nil
      guard let text = typed ?? (try? readFile(file)).map({ String(decoding: $0, as: UTF8.self).withoutByteOrderMark })
      else {
        throw EaselError(
          .notFound, .fileUnreadable,
          "the file of \(host == proxy ? "--proxy-login" : "--registry-login for \(host)") cannot be read",
          advice: "give a file that contains USER:PASSWORD, or - to type it")
      }
      let login = text.split(whereSeparator: \.isNewline).filter { !$0.allSatisfy(\.isWhitespace) }.joined(
        separator: "\n")
      guard login.split(separator: ":", maxSplits: 1).count == 2, !login.hasPrefix(":"),
        !login.unicodeScalars.contains(where: \.drivesTerminals)
      else {
        throw EaselError(.usage, .invalidLogin, "the login for \(host) is not one line of the form USER:PASSWORD")
      }
      byHost[host] = Secret(login)
    }
  }

  /// Those that the settings use, by the name of their secret.
  func secrets(for settings: Cluster.Settings) -> [String: Secret] {
    let used = settings.logins.compactMap { registry in
      byHost[registry.host].map { (registry.loginSecret, $0) }
    }
    return Dictionary(used) { first, _ in first }
  }

  /// Raises the revision of each login that an existing cluster does not have with this value, so that applying it is a change.
  ///
  /// - Returns: the secrets to submit, by cluster and name.
  func attach(to manifests: inout [Manifest], in snapshot: SiteSnapshot, of site: SiteSession) throws -> [String:
    [String: Secret]]
  {
    var sealed: [String: [String: Secret]] = [:]
    var unused = Set(byHost.keys)
    for index in manifests.indices {
      guard var cluster = manifests[index].record.as(Cluster.self) else { continue }
      let known = snapshot.clusters.first(named: cluster.name)
      for registry in cluster.spec.settings.logins {
        guard let login = byHost[registry.host] else { continue }
        unused.remove(registry.host)
        sealed[cluster.name, default: [:]][registry.loginSecret] = login
        guard let known, known.spec.settings[login: registry.host].login else { continue }
        if try site.send(MatchesLogin(cluster: known.name, name: registry.loginSecret, login: SentSecret(login))) {
          continue
        }
        let revision = max(registry.loginRevision, known.spec.settings[login: registry.host].loginRevision)
        cluster.spec.settings[login: registry.host].loginRevision = revision + 1
      }
      manifests[index].record = Record(cluster)
    }
    guard let host = unused.min() else { return sealed }
    if host == Cluster.Settings.Proxy.loginHost {
      throw EaselError(
        .usage, .unknownRegistry, "--proxy-login is given, and no cluster in the files has a login for its proxy",
        advice: "add to its spec.settings.proxy: login: true")
    }
    throw EaselError(
      .usage, .unknownRegistry, "--registry-login names \(host), for which no cluster in the files has a login",
      advice: "add to its spec.settings.registries: {host: \"\(host)\", login: true}")
  }
}

extension String {
  fileprivate var withoutByteOrderMark: String {
    unicodeScalars.first == "\u{feff}" ? String(unicodeScalars.dropFirst()) : self
  }
}
