internal import EaselModel

/// The request for a token, from the section `auth` of a cloud in clouds.yaml.
enum KeystoneRequest {
  /// The same login with one field for each fact. gophercloud, which the providers use, assumes no domain, knows no `tenant_name`, and
  /// refuses an ID beside a name.
  ///
  /// - Throws: `InvalidCredentials` with the field that is missing.
  static func explicit(auth: JSON) throws -> JSON {
    var result: JSON = [:]
    /// Copies the first of these fields that has a value.
    func take(_ choices: KeyValuePairs<String, String>) -> Bool {
      guard let (source, target) = choices.first(where: { auth[$0.key] != .null && auth[$0.key] != "" }) else {
        return false
      }
      result[target] = auth[source]
      return true
    }
    func take(_ name: String) -> Bool { take([name: name]) }
    func require(_ name: String) throws {
      if take(name) { return }
      throw EaselError(
        .usage, .invalidCredentials, "the cloud has no \(name)",
        advice: "add it below auth in clouds.yaml or in secure.yaml beside it; OS_ variables are not read",
        field: "auth.\(name)")
    }
    func takeDomain(of owner: String) {
      let (id, name) = ("\(owner)_domain_id", "\(owner)_domain_name")
      if !take([id: id, name: name, "domain_id": id, "domain_name": name, "default_domain": id]) {
        result[name] = "Default"
      }
    }
    func takeUser() throws {
      if take("user_id") { return }
      try require("username")
      takeDomain(of: "user")
    }
    try require("auth_url")
    if take("application_credential_id") || take("application_credential_name") {
      if result.application_credential_id == .null { try takeUser() }
      try require("application_credential_secret")
      return result
    }
    if take("password") || !take("token") {
      try takeUser()
      try require("password")
    }
    if !take(["project_id": "project_id", "tenant_id": "project_id"]),
      take(["project_name": "project_name", "tenant_name": "project_name"])
    {
      takeDomain(of: "project")
    }
    return result
  }

  /// - Throws: as `explicit`.
  static func body(auth given: JSON) throws -> JSON {
    let auth = try explicit(auth: given)
    func named(_ owner: String) -> JSON { ["id": auth["\(owner)_id"], "name": auth["\(owner)_name"]] }
    let user: JSON = [
      "id": auth.user_id, "name": auth.username, "domain": named("user_domain"), "password": auth.password,
    ]
    var (credential, project) = (named("application_credential"), named("project"))
    (credential.secret, credential.user, project.domain) = (
      auth.application_credential_secret, user, named("project_domain")
    )
    let method = credential.secret != .null ? "application_credential" : auth.token != .null ? "token" : "password"
    let logins: JSON = ["application_credential": credential, "token": ["id": auth.token], "password": ["user": user]]
    return
      (["identity": ["methods": [.string(method)], method: logins[method]], "scope": ["project": project]] as JSON)
      .withoutNulls
  }
}
