import EaselModel
import EaselProcess
import FoundationEssentials

/// The way into one cluster: a context of a kubeconfig, or a pod's own service account.
package struct Access: Sendable {
  /// Where things are that name no namespace.
  package var namespace = "default"
  var route: Route
  package var server: String { route.server }
  var user = Kubeconfig.User()

  /// An API server that asks for nothing, such as `kubectl proxy`.
  package init(server: String) throws {
    var server = server.contains("://") ? server : "http://\(server)"
    while server.hasSuffix("/") { server.removeLast() }
    guard server.hasPrefix("https://") || server.hasPrefix("http://"), URL(string: server)?.host != nil else {
      throw EaselError(
        .usage, .invalidServer, "\"\(server)\" is no address of an API server", advice: "write https://HOST:PORT")
    }
    route = Route(server: server)
  }

  /// A context of a kubeconfig; its current one unless another is named.
  package init(_ config: Kubeconfig, context name: String? = nil) throws {
    guard !config.files.isEmpty else {
      throw EaselError(
        .notFound, .noKubeconfig, "there is no kubeconfig at \(config.places.joined(separator: ", "))",
        advice: "name another file, or set KUBECONFIG")
    }
    let files = config.files.joined(separator: ", ")
    guard let name = name ?? config.currentContext, !name.isEmpty else {
      throw EaselError(
        .usage, .noContext, "no context is chosen in \(files)",
        advice: "name one of \(config.contexts.keys.sorted().joined(separator: ", "))")
    }
    guard let context = config.contexts[name] else {
      throw EaselError(.notFound, .unknownContext, "there is no context \"\(name)\" in \(files)")
    }
    guard let cluster = config.clusters[context.cluster] else {
      throw EaselError(
        .notFound, .unknownCluster, "the context \"\(name)\" names the cluster \"\(context.cluster)\", not in \(files)"
      )
    }
    var user = Kubeconfig.User()
    if let userName = context.user, !userName.isEmpty {
      guard let named = config.users[userName] else {
        throw EaselError(
          .notFound, .unknownUser, "the context \"\(name)\" names the user \"\(userName)\", not in \(files)")
      }
      user = named
    }
    if let provider = user.provider {
      throw EaselError(
        .usage, .unknownAuthProvider, "the context \"\(name)\" logs in by the auth-provider \"\(provider.name)\"",
        advice: "Kubernetes has replaced these by exec plugins: get a new kubeconfig")
    }
    try self.init(server: cluster.server)
    namespace = context.namespace.flatMap { $0.isEmpty ? nil : $0 } ?? namespace
    route.authority = try PEM(cluster.authorityData, or: cluster.authority, "certificate-authority")
    route.certificate = try PEM(user.certificateData, or: user.certificate, "client-certificate")
    route.key = try PEM(user.keyData, or: user.key, "client-key")
    route.serverName = cluster.serverName
    route.isInsecure = cluster.isInsecure ?? false
    // Like kubectl it leaves names to the proxy.
    route.proxy = cluster.proxy.map { $0.hasPrefix("socks5://") ? "socks5h" + $0.dropFirst(6) : $0 }
    self.user = user
  }

  /// The service account of the pod that this program runs in; nil outside of pods.
  package init?(
    podIn environment: [String: String],
    secrets folder: String = "/var/run/secrets/kubernetes.io/serviceaccount"
  ) throws {
    guard let host = environment["KUBERNETES_SERVICE_HOST"], let port = environment["KUBERNETES_SERVICE_PORT"],
      FileManager.default.fileExists(atPath: "\(folder)/token")
    else { return nil }
    try self.init(server: "https://\(host.contains(":") ? "[\(host)]" : host):\(port)")
    route.authority = .file("\(folder)/ca.crt")
    user.tokenFile = "\(folder)/token"
    if let own = try? contents(of: "\(folder)/namespace") { namespace = String(decoding: own, as: UTF8.self).trimmed }
  }

  /// What kubectl would use here: the kubeconfig, or in a pod without one its service account.
  package static func standard(
    context: String? = nil, environment: [String: String] = ProcessEnvironment.current()
  ) throws -> Access {
    let config = try Kubeconfig(environment: environment)
    if config.isEmpty, let pod = try Access(podIn: environment) { return pod }
    return try Access(config, context: context)
  }
}

extension PEM {
  /// Data of a kubeconfig, in Base64, goes before a file.
  init?(_ data: String?, or file: String?, _ field: String) throws {
    if let data, !data.isEmpty {
      guard let bytes = Data(base64Encoded: data.filter { !$0.isWhitespace }) else {
        throw EaselError(.usage, .invalidValue, "\(field)-data in the kubeconfig is no Base64")
      }
      try self.init(Array(bytes))
    } else if let file, !file.isEmpty {
      self = .file(file)
    } else {
      return nil
    }
  }

  init(_ bytes: [UInt8]) throws {
    guard let file = MemoryFile(bytes) else {
      throw EaselError(.failed, .outOfMemory, "keeping a certificate in memory: there is none")
    }
    self = .memory(file)
  }
}

extension Access {
  /// Ignores the proxy of the environment, for a server in the site's own network.
  package mutating func bypassProxy() { route.proxy = "" }
}
