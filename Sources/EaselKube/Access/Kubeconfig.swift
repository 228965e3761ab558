import EaselModel
import EaselProcess
import EaselYAML
import FoundationEssentials

/// What kubectl reads from its files: clusters, users, and contexts that join them.
///
/// Of several files the first that names a thing gives all of it. See "Organizing Cluster Access Using kubeconfig Files" in the
/// documentation of Kubernetes.
package struct Kubeconfig: Sendable {
  var currentContext: String?
  var contexts: [String: Context] = [:]
  var clusters: [String: Cluster] = [:]
  var users: [String: User] = [:]
  /// The files, for errors.
  private(set) var files: [String] = []

  /// Where it was looked for.
  private(set) var places: [String] = []

  /// The files that `KUBECONFIG` names, or `~/.kube/config`. Files that are not there are passed over.
  package init(environment: [String: String] = ProcessEnvironment.current()) throws {
    let named = (environment["KUBECONFIG"] ?? "").split(separator: ":").map(String.init)
    try self.init(files: named.isEmpty ? ["\(environment["HOME"] ?? "")/.kube/config"] : named)
  }

  package init(files: [String]) throws {
    places = files
    for file in files where FileManager.default.fileExists(atPath: file) && !self.files.contains(file) {
      try add(try contents(of: file), file: file)
    }
  }

  package var isEmpty: Bool { contexts.isEmpty && clusters.isEmpty }

  mutating func add(_ bytes: [UInt8], file: String) throws {
    files.append(file)
    guard let read = try YAMLReader.value(File.self, bytes: bytes, file: file, isOurs: false) else { return }
    if currentContext?.isEmpty ?? true { currentContext = read.currentContext }
    let folder = URL(filePath: file).deletingLastPathComponent().path
    for named in read.contexts ?? [] where contexts[named.name] == nil { contexts[named.name] = named.context }
    for named in read.clusters ?? [] where clusters[named.name] == nil {
      clusters[named.name] = named.cluster?.located(in: folder)
    }
    for named in read.users ?? [] where users[named.name] == nil {
      users[named.name] = named.user?.located(in: folder) ?? User()
    }
  }

  private struct File: Decodable {
    struct NamedContext: Decodable { var name: String, context: Context? }
    struct NamedCluster: Decodable { var name: String, cluster: Cluster? }
    struct NamedUser: Decodable { var name: String, user: User? }

    enum CodingKeys: String, CodingKey {
      case contexts, clusters, users
      case currentContext = "current-context"
    }

    var currentContext: String?
    var contexts: [NamedContext]?
    var clusters: [NamedCluster]?
    var users: [NamedUser]?
  }

  struct Context: Decodable {
    enum CodingKeys: String, CodingKey {
      case user, namespace
      case givenCluster = "cluster"
    }

    // Only the context that is used has to be complete.
    var cluster: String { givenCluster ?? "" }
    private var givenCluster: String?
    var user: String?
    var namespace: String?
  }

  struct Cluster: Decodable {
    enum CodingKeys: String, CodingKey {
      case givenServer = "server"
      case authority = "certificate-authority"
      case authorityData = "certificate-authority-data"
      case serverName = "tls-server-name"
      case isInsecure = "insecure-skip-tls-verify"
      case proxy = "proxy-url"
    }

    var server: String { givenServer ?? "" }
    private var givenServer: String?
    var authority: String?
    var authorityData: String?
    var serverName: String?
    var isInsecure: Bool?
    var proxy: String?

    func located(in folder: String) -> Cluster {
      var cluster = self
      cluster.authority = authority?.located(in: folder)
      return cluster
    }
  }

  struct User: Decodable {
    enum CodingKeys: String, CodingKey {
      case token, tokenFile, username, password, exec
      case certificate = "client-certificate"
      case certificateData = "client-certificate-data"
      case key = "client-key"
      case keyData = "client-key-data"
      case impersonated = "as"
      case impersonatedUID = "as-uid"
      case impersonatedGroups = "as-groups"
      case provider = "auth-provider"
    }

    struct Provider: Decodable { var name: String }

    var certificate: String?
    var certificateData: String?
    var key: String?
    var keyData: String?
    var token: String?
    var tokenFile: String?
    var username: String?
    var password: String?
    var impersonated: String?
    var impersonatedUID: String?
    var impersonatedGroups: [String]?
    var exec: ExecPlugin?
    var provider: Provider?

    func located(in folder: String) -> User {
      var user = self
      user.certificate = certificate?.located(in: folder)
      user.key = key?.located(in: folder)
      user.tokenFile = tokenFile?.isEmpty == false ? tokenFile?.located(in: folder) : nil
      // A bare name is looked for in PATH, as a shell does.
      if exec?.command.contains("/") == true { user.exec?.command = exec?.command.located(in: folder) ?? "" }
      return user
    }
  }
}

extension String {
  /// A path that is meant from a folder on.
  fileprivate func located(in folder: String) -> String { isEmpty || hasPrefix("/") ? self : "\(folder)/\(self)" }
}
