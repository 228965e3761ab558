internal import EaselFiles
internal import FoundationEssentials

/// Logins for registries, from the files that `podman login`, `docker login` and `helm registry login` write.
struct RegistryLogins: Sendable {
  private struct File: Decodable {
    struct Entry: Decodable { var auth: String? }
    var auths: [String: Entry]?
  }

  /// `user:password` in base64, by registry (and path).
  private var logins: [String: String] = [:]

  init() {}

  init(environment: [String: String]) {
    let home = environment["HOME"] ?? "/root"
    var files = [environment["HELM_REGISTRY_CONFIG"] ?? HelmRepositories.folder(environment) + "/registry/config.json"]
    files.append((environment["DOCKER_CONFIG"] ?? home + "/.docker") + "/config.json")
    files.append((environment["XDG_CONFIG_HOME"] ?? home + "/.config") + "/containers/auth.json")
    if let runtime = environment["XDG_RUNTIME_DIR"] { files.append(runtime + "/containers/auth.json") }
    if let file = environment["REGISTRY_AUTH_FILE"] { files.append(file) }
    // Podman's order: later files take precedence.
    for file in files {
      guard let bytes = try? InputFile.read(file), let read = try? JSONDecoder().decode(File.self, from: Data(bytes))
      else { continue }
      for (name, entry) in read.auths ?? [:] {
        if let auth = entry.auth, !auth.isEmpty { logins[Self.plain(name)] = auth }
      }
    }
  }

  /// Docker uses the address of a legacy API.
  private static func plain(_ name: String) -> String {
    let name = name.split(separator: "://").last.map(String.init) ?? name
    return name.hasPrefix("index.docker.io") ? "docker.io" : name
  }

  /// The login for a repository: that of the longest matching path.
  func login(_ place: String) -> String? {
    var place = place[...]
    while true {
      if let login = logins[String(place)] { return login }
      guard let slash = place.lastIndex(of: "/") else { return nil }
      place = place[..<slash]
    }
  }
}
