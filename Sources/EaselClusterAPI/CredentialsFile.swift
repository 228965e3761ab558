internal import EaselFiles
internal import EaselModel
internal import EaselYAML
internal import FoundationEssentials

/// The file in which an environment's own tools keep credentials.
package struct CredentialsFile: Sendable {
  package struct Contents: Sendable {
    /// By the keys of the Secret.
    package var credentials: [String: String]
    /// What it says of the account's fields.
    package var values: [String: String]

    package init(credentials: [String: String], values: [String: String] = [:]) {
      (self.credentials, self.values) = (credentials, values)
    }
  }

  /// Where a text is from, for what its SDK reads beside it.
  package struct Origin: Sendable {
    /// Nil for standard input.
    package var path: String?
    /// Typed for a file that has none.
    package var password: String?

    package init(path: String? = nil) { self.path = path }

    /// The text of a file, whose path is relative to this one's folder; nil if there is none.
    func text(beside name: String) throws -> String? {
      guard let path else { return nil }
      let folder = path.lastIndex(of: "/").map { path[...$0] } ?? ""
      let file = name.hasPrefix("/") ? name : folder + name
      let home = ProcessInfo.processInfo.environment["HOME"] ?? ""
      return try InputFile.read(file.hasPrefix("~/") ? home + file.dropFirst() : file).flatMap(TextEncoding.text)
    }
  }

  /// What it is, for people.
  package let title: String
  /// The environment variable that names it.
  package let variable: String?
  /// Where its SDK searches for it, in order.
  private let paths: [String]
  private let parse: @Sendable (_ text: String, _ values: [String: String], _ origin: Origin) throws -> Contents

  /// - Parameter values: of the account's fields, as far as they were given.
  /// - Throws: `InvalidCredentials` with what is missing.
  package func read(_ text: String, _ values: [String: String], from origin: Origin = Origin()) throws -> Contents {
    do { return try parse(text, values, origin) } catch let error as EaselError where error.is(.invalidCredentials) {
      throw error
    } catch { throw Self.invalid("this is not \(title): \(error)") }
  }

  /// Where it is if nobody names another; nil if there is none.
  package func usualPath(
    environment: [String: String] = ProcessInfo.processInfo.environment, workingDirectory: String = "."
  ) -> String? {
    // No fallback from the variable to the default path: that file can belong to another account.
    let named = variable.flatMap { environment[$0] }.flatMap { $0.isEmpty ? nil : $0 }
    let folders = ["~/": environment["HOME"] ?? "", "./": workingDirectory]
    return (named.map { [$0] } ?? paths).map { path in
      folders[String(path.prefix(2))].map { $0 + path.dropFirst() } ?? path
    }
    .first { FileManager.default.fileExists(atPath: $0) }
  }

  /// Whether the keys of its Secret can be typed as they are.
  package let canBeTyped: Bool

  private init(
    title: String, variable: String?, paths: [String] = [], canBeTyped: Bool = false,
    parse: @escaping @Sendable (_ text: String, _ values: [String: String], _ origin: Origin) throws -> Contents
  ) {
    (self.title, self.variable, self.paths, self.canBeTyped, self.parse) = (title, variable, paths, canBeTyped, parse)
  }

  private static func invalid(_ message: String) -> EaselError {
    EaselError(.usage, .invalidCredentials, message, advice: "give another file with --from-file FILE")
  }
}

extension CredentialsFile {
  /// The account's field `profile` selects the section.
  static let aws = CredentialsFile(
    title: "a credentials file of the AWS CLI", variable: "AWS_SHARED_CREDENTIALS_FILE", paths: ["~/.aws/credentials"],
    canBeTyped: true
  ) { text, values, origin in
    let config = ProcessInfo.processInfo.environment["AWS_CONFIG_FILE"] ?? "config"
    let file = AWSCredentialsFile(text, config: try origin.text(beside: config) ?? "")
    let profile = try values["profile"] ?? file.defaultProfile(environment: ProcessInfo.processInfo.environment)
    return try file.contents(of: profile)
  }

  /// What `az ad sp create-for-rbac` prints, in one of its two forms.
  static let azure = CredentialsFile(
    title: "the JSON that az ad sp create-for-rbac prints", variable: "AZURE_AUTH_LOCATION", canBeTyped: true
  ) { text, _, _ in
    let json = try JSON(parsing: Array(text.utf8))
    guard let secret = json.password.string ?? json.clientSecret.string else { throw invalid("it has no password") }
    var values: [String: String] = [:]
    values["clientID"] = json.appId.string ?? json.clientId.string
    values["tenantID"] = json.tenant.string ?? json.tenantId.string
    values["subscriptionID"] = json.subscriptionId.string
    return Contents(credentials: ["clientSecret": secret], values: values)
  }

  static let gcp = CredentialsFile(
    title: "the JSON key of a service account", variable: "GOOGLE_APPLICATION_CREDENTIALS"
  ) { text, _, _ in
    let json = try JSON(parsing: Array(text.utf8))
    guard json.type == "service_account", json.private_key.string != nil, let project = json.project_id.string else {
      throw invalid("this is not the JSON key of a service account")
    }
    return Contents(credentials: ["credentials": text], values: ["project": project])
  }

  static let vsphere = CredentialsFile(
    title: "a file with username and password", variable: nil, canBeTyped: true
  ) { text, _, _ in
    let (user, password) = try login(text)
    return Contents(credentials: ["username": user, "password": password])
  }

  static let nutanix = CredentialsFile(title: "a file with username and password", variable: nil) {
    text, _, _ in
    let (user, password) = try login(text)
    let login: JSON = [
      [
        "type": "basic_auth",
        "data": ["prismCentral": ["username": .string(user), "password": .string(password)]],
      ]
    ]
    return Contents(credentials: ["credentials": login.text])
  }

  /// Where clusterctl has them, too.
  static let maas = CredentialsFile(
    title: "a clusterctl.yaml with MAAS_ENDPOINT and MAAS_API_KEY", variable: nil,
    paths: ["~/.config/cluster-api/clusterctl.yaml"], canBeTyped: true
  ) { text, _, _ in
    let fields = try yaml(text)
    guard let key = fields.MAAS_API_KEY.string else { throw invalid("it has no MAAS_API_KEY") }
    return Contents(
      credentials: ["apiKey": key], values: fields.MAAS_ENDPOINT.string.map { ["endpoint": $0] } ?? [:])
  }

  static let openstack = CredentialsFile(
    title: "a clouds.yaml", variable: "OS_CLIENT_CONFIG_FILE",
    paths: ["./clouds.yaml", "~/.config/openstack/clouds.yaml", "/etc/openstack/clouds.yaml"]
  ) { text, values, origin in
    let clouds = try yaml(text).clouds.object ?? [:]
    guard !clouds.isEmpty else { throw invalid("the file has no cloud under the key clouds") }
    guard let name = values["cloud"] ?? (clouds.count == 1 ? clouds.keys.first : nil), var cloud = clouds[name] else {
      throw invalid("name one of its clouds with --set cloud=NAME: \(clouds.keys.sorted().joined(separator: ", "))")
    }
    func merged(_ base: JSON, _ other: JSON) -> JSON {
      guard let one = base.object, let two = other.object else { return other == .null ? base : other }
      return .object(one.merging(two, uniquingKeysWith: merged))
    }
    if let profile = cloud.profile.string ?? cloud.cloud.string,
      let known = try origin.text(beside: "clouds-public.yaml")
    {
      cloud = merged(try yaml(known)["public-clouds"][profile], cloud)
    }
    if let secure = try origin.text(beside: "secure.yaml") { cloud = merged(cloud, try yaml(secure).clouds[name]) }
    if let password = origin.password { cloud.auth.password = .string(password) }
    guard cloud.cert == .null, cloud.auth_type.string?.contains("oidc") != true else {
      throw EaselError(
        .usage, .invalidCredentials, "the provider logs in neither with a client certificate nor by OpenID Connect",
        advice: "use an application credential")
    }
    cloud.auth = try KeystoneRequest.explicit(auth: cloud.auth)
    // The provider reads only the older of the two names.
    if cloud.endpoint_type == .null { cloud.endpoint_type = cloud.interface }
    var credentials = ["clouds.yaml": (["clouds": [name: cloud]] as JSON).text]
    if let path = cloud.cacert.string {
      guard let certificate = try InputFile.read(path).flatMap(TextEncoding.text) ?? origin.text(beside: path) else {
        throw invalid("the cacert \(path) of the cloud \(name) cannot be read")
      }
      credentials["cacert"] = certificate
    }
    return Contents(credentials: credentials, values: ["cloud": name])
  }

  private static func yaml(_ text: String) throws -> JSON {
    try YAMLReader.documents(bytes: Array(text.utf8), file: "the file", dialect: .kubernetes).first.map {
      value($0.root)
    } ?? .null
  }

  /// Credentials are texts as they are written: the password `012345` is no number.
  private static func value(_ node: YAMLNode, isCredential: Bool = true) -> JSON {
    guard !node.fields.isEmpty else {
      return isCredential ? node.writtenText.map { .string($0) } ?? node.json : node.json
    }
    return .object(
      Dictionary(
        uniqueKeysWithValues: node.fields.map { key, _, field in
          // A cloud's own fields are settings, such as `verify: false`.
          (
            key,
            value(field, isCredential: node["auth"] == nil && isCredential || key == "auth" || key == "region_name")
          )
        }))
  }

  /// `username: …` and `password: …`.
  private static func login(_ text: String) throws -> (user: String, password: String) {
    let fields = try yaml(text)
    guard let user = fields.username.string, let password = fields.password.string else {
      throw invalid("it needs two lines: username: NAME and password: PASSWORD")
    }
    return (user, password)
  }
}
