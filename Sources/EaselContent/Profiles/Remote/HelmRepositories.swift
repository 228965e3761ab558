internal import EaselFiles
internal import EaselModel
internal import EaselYAML

/// The logins that `helm repo add` has stored.
struct HelmRepositories {
  struct Entry {
    var url: String
    /// `USER:PASSWORD`.
    var login: String?
    var certificates: String?
    var isInsecure: Bool
    /// Whether other hosts that the index names get the login too.
    var passesLogin: Bool
  }

  private var entries: [Entry] = []

  static func folder(_ environment: [String: String]) -> String {
    environment["HELM_CONFIG_HOME"]
      ?? (environment["XDG_CONFIG_HOME"] ?? (environment["HOME"] ?? "/root") + "/.config") + "/helm"
  }

  init(environment: [String: String]) throws {
    let file = environment["HELM_REPOSITORY_CONFIG"] ?? Self.folder(environment) + "/repositories.yaml"
    let root = try YAMLReader.documents(bytes: try InputFile.read(file) ?? [], file: file, dialect: .kubernetes).first?
      .root
    for node in root?["repositories"]?.elements ?? [] {
      func text(_ field: String) -> String? { node[field]?.writtenText.flatMap { $0.isEmpty ? nil : $0 } }
      guard let url = text("url") else { continue }
      entries.append(
        Entry(
          url: url.hasSuffix("/") ? url : url + "/", login: text("username").map { "\($0):\(text("password") ?? "")" },
          certificates: text("caFile"), isInsecure: node["insecure_skip_tls_verify"]?.json == true,
          passesLogin: node["pass_credentials_all"]?.json == true))
    }
  }

  /// The repository that an address is in.
  func entry(for url: String) -> Entry? { entries.filter { url.hasPrefix($0.url) }.max { $0.url.count < $1.url.count } }
}
