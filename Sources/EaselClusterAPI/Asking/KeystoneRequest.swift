internal import EaselModel

/// The request for a token, from the section `auth` of a cloud in clouds.yaml.
enum KeystoneRequest {
  /// - Throws: `InvalidCredentials` with the field that is missing.
  static func body(auth: JSON) throws -> JSON {
    func first(_ names: String...) -> JSON? { names.lazy.map { auth[$0] }.first { $0 != .null && $0 != "" } }
    func required(_ name: String) throws -> JSON {
      if let value = first(name) { return value }
      throw EaselError(
        .usage, "InvalidCredentials", "the cloud has no \(name)",
        advice: "add it below auth in clouds.yaml; secure.yaml and OS_ variables are not read")
    }
    /// `domain_id` and `domain_name` stand for both the user's and the project's.
    func domain(_ owner: String) -> JSON {
      first("\(owner)_domain_id").map { ["id": $0] } ?? first("\(owner)_domain_name").map { ["name": $0] }
        ?? first("domain_id").map { ["id": $0] } ?? first("domain_name").map { ["name": $0] }
        ?? first("default_domain").map { ["id": $0] } ?? ["name": "Default"]
    }
    func user() throws -> JSON {
      try first("user_id").map { ["id": $0] } ?? ["name": required("username"), "domain": domain("user")]
    }
    if let id = first("application_credential_id", "application_credential_name") {
      var credential: JSON = first("application_credential_id") != nil ? ["id": id] : ["name": id, "user": try user()]
      credential.secret = try required("application_credential_secret")
      return ["identity": ["methods": ["application_credential"], "application_credential": credential]]
    }
    var body: JSON
    if let token = first("token"), first("password") == nil {
      body = ["identity": ["methods": ["token"], "token": ["id": token]]]
    } else {
      var user = try user()
      user.password = try required("password")
      body = ["identity": ["methods": ["password"], "password": ["user": user]]]
    }
    if let id = first("project_id", "tenant_id") {
      body.scope.project = ["id": id]
    } else if let name = first("project_name", "tenant_name") {
      body.scope.project = ["name": name, "domain": domain("project")]
    }
    return body
  }
}
