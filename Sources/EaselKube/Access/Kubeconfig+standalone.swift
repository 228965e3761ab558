import EaselModel
import EaselProcess
import FoundationEssentials

extension Access {
  /// The current context of a kubeconfig that is no file.
  ///
  /// - Parameter name: what errors call it.
  package init(kubeconfig text: String, name: String) throws {
    var config = try Kubeconfig(files: [])
    try config.add(Array(text.utf8), file: name)
    try self.init(config)
  }
}

extension Kubeconfig {
  /// One context with the contents of all files that it names, so that it works on any machine. Programs that log in are still needed.
  package func standalone(context name: String? = nil) throws -> String {
    // Says what is wrong with it.
    _ = try Access(self, context: name)
    guard let context = (name ?? currentContext).flatMap({ contexts[$0] }), let cluster = clusters[context.cluster]
    else { return "" }
    let user = context.user.flatMap { users[$0] } ?? User()
    var fields: JSON = ["apiVersion": "v1", "kind": "Config", "current-context": "easel"]
    fields["clusters"] = [["name": "easel", "cluster": try cluster.standalone]]
    fields["users"] = [["name": "easel", "user": try user.standalone]]
    fields["contexts"] = [
      [
        "name": "easel",
        "context": [
          "cluster": "easel", "user": "easel", "namespace": context.namespace.map { .string($0) } ?? "default",
        ],
      ]
    ]
    return fields.omittingEmpty.text
  }
}

/// Data in Base64, or what a file contains.
private func data(_ data: String?, or file: String?) throws -> JSON {
  if let data, !data.isEmpty { return .string(data) }
  guard let file, !file.isEmpty else { return .null }
  return .string(Data(try contents(of: file)).base64EncodedString())
}

private func json(_ text: String?) -> JSON { text.map { .string($0) } ?? .null }

extension Kubeconfig.Cluster {
  fileprivate var standalone: JSON {
    get throws {
      [
        "server": .string(server), "certificate-authority-data": try data(authorityData, or: authority),
        "tls-server-name": json(serverName), "insecure-skip-tls-verify": isInsecure == true ? true : .null,
        "proxy-url": json(proxy),
      ]
    }
  }
}

extension Kubeconfig.User {
  fileprivate var standalone: JSON {
    get throws {
      [
        "client-certificate-data": try data(certificateData, or: certificate),
        "client-key-data": try data(keyData, or: key),
        "token": try json(tokenFile.map { String(decoding: try contents(of: $0), as: UTF8.self).trimmed } ?? token),
        "username": json(username), "password": json(password), "as": json(impersonated),
        "as-uid": json(impersonatedUID),
        "as-groups": impersonatedGroups.map { .array($0.map { .string($0) }) } ?? .null, "exec": exec?.json ?? .null,
      ]
    }
  }
}

extension ExecPlugin {
  fileprivate var json: JSON {
    [
      "apiVersion": .string(apiVersion),
      // The engine can have another PATH.
      "command": .string(command.contains("/") ? command : findProgram(command) ?? command),
      "args": args.map { .array($0.map { .string($0) }) } ?? .null,
      "env": env.map { .array($0.map { ["name": .string($0.name), "value": .string($0.value)] }) } ?? .null,
      "installHint": installHint.map { .string($0) } ?? .null,
      "provideClusterInfo": provideClusterInfo == true ? true : .null,
    ]
  }
}
