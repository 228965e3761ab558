import EaselHostPlan
import EaselModel
import EaselYAML

/// Why a discovery has no result.
struct DiscoveryProblem: Error, CustomStringConvertible {
  let description: String
  let advice: String

  init(_ description: String, advice: String) {
    self.description = description
    self.advice = advice
  }
}

/// Where a control plane that Easel did not set up has its port, its keys and its etcd, according to the API server's manifest.
struct ControlPlaneLayout {
  let server: PodManifest

  /// Nil on a worker.
  init?() {
    guard let server = PodManifest(pod: "kube-apiserver") else { return nil }
    self.server = server
  }

  static func required() throws -> ControlPlaneLayout {
    guard let layout = ControlPlaneLayout() else { throw APIError("the API server's manifest is missing") }
    return layout
  }

  var port: UInt16 { server.value(of: "secure-port").flatMap { UInt16($0) } ?? 6443 }
  /// Where this host reaches its own API server.
  var localAddress: String {
    server.value(of: "bind-address").flatMap { ["0.0.0.0", "::"].contains($0) ? nil : $0 } ?? "127.0.0.1"
  }
  var keyDirectory: String { server.hostPath(of: "client-ca-file").map(Files.parent) ?? "/etc/kubernetes/pki" }
  var version: String { String(server.image.prefix { $0 != "@" }.split(separator: ":").last ?? "") }
  var etcdServers: [String] { (server.value(of: "etcd-servers") ?? "").split(separator: ",").map(String.init) }
  var hasOwnEtcd: Bool { PodManifest(pod: "etcd") != nil }

  /// The path on this host of a key that a backup has as `pki/NAME`.
  func path(ofKey name: String) -> String { keyDirectory + name.dropFirst("pki".count) }

  /// As the cluster's administrator. Every API server's certificate has the name `kubernetes`.
  func api() throws -> APIClient {
    guard let kubeconfig = Kubeconfig(at: APIClient.adminConfig) ?? Kubeconfig(at: "/etc/kubernetes/super-admin.conf")
    else {
      throw DiscoveryProblem(
        "\(APIClient.adminConfig) is missing or damaged",
        advice: "write it again there with: kubeadm init phase kubeconfig admin")
    }
    let client = kubeconfig.client(of: localAddress, port: port)
    client.serverName = "kubernetes"
    return client
  }

  /// With the API server's own credentials.
  func etcd(at url: String) async throws -> APIClient {
    guard url.hasPrefix("https://"),
      let endpoint = Endpoint(String(url.dropFirst("https://".count).prefix { $0 != "/" }))
    else { throw APIError("\(url) is not an address with TLS and a port") }
    func text(_ flag: String) -> String { server.hostPath(of: flag).flatMap(Files.text) ?? "" }
    let client = APIClient(
      address: try await Resolver.address(of: endpoint.host), port: UInt16(clamping: endpoint.port),
      authorities: text("etcd-cafile"), certificate: text("etcd-certfile"), key: text("etcd-keyfile"))
    client.serverName = endpoint.host
    return client
  }
}

/// A kubeconfig with a client certificate, in it or in files.
struct Kubeconfig {
  private let cluster: JSON
  private let user: JSON

  init?(at path: String) {
    guard let file = (try? Files.read(path, limit: HostReader.copyLimit)).flatMap(JSON.init(yaml:)) else { return nil }
    func entry(_ list: String, named name: JSON) -> JSON {
      (file[list].array?.first { $0["name"] == name } ?? file[list].array?.first) ?? .null
    }
    let context = entry("contexts", named: file["current-context"]).context
    cluster = entry("clusters", named: context.cluster).cluster
    user = entry("users", named: context.user).user
    if cluster == .null || user == .null { return nil }
  }

  /// `host:port`.
  var endpoint: String {
    Self.withPort(String(cluster.server.orEmpty.trimmingPrefix("https://").prefix { $0 != "/" }), 443)
  }

  static func withPort(_ endpoint: String, _ port: UInt16) -> String {
    Endpoint(endpoint) == nil ? "\(endpoint):\(port)" : endpoint
  }

  var serverName: String? { cluster["tls-server-name"].string }
  /// Whether it has what `client` needs.
  var isVerifying: Bool { !certificate.isEmpty && !text("certificate-authority", of: cluster).isEmpty }
  var certificateFile: String? { user["client-certificate"].string }
  /// In PEM.
  var certificate: String { text("client-certificate", of: user) }

  private func text(_ field: String, of entry: JSON) -> String {
    entry[field].string.flatMap(Files.text) ?? KubeconfigText("data: " + entry["\(field)-data"].orEmpty)["data"]
  }

  func client(of address: String, port: UInt16) -> APIClient {
    APIClient(
      address: address, port: port, authorities: text("certificate-authority", of: cluster),
      certificate: certificate, key: text("client-key", of: user))
  }

  /// Of the server that it names.
  func client() async throws -> APIClient {
    guard let endpoint = Endpoint(endpoint) else { throw APIError("\(endpoint) is not the address of a server") }
    let client = client(of: try await Resolver.address(of: endpoint.host), port: UInt16(clamping: endpoint.port))
    client.serverName = serverName ?? endpoint.host
    return client
  }
}
