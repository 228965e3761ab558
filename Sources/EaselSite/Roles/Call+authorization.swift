import EaselModel
import EaselSiteAPI

extension HandledRequest {
  /// A path can name any file that the site's owner can read.
  func authorize(_ call: Call) throws {
    try call.require(usesLocalFiles ? .administrator : Self.kind.role, to: Self.name.inWords.lowercased())
  }
}

extension Call {
  /// - Throws: `RoleRequired` (refused), which the handler audits.
  func require(_ role: UserRole, to action: @autoclosure () -> String) throws {
    guard user.role < role else { return }
    throw EaselError(
      .refused, .roleRequired,
      "\"\(action())\" needs the role \(role.rawValue), and \(user.name) has the role \(user.role.rawValue)",
      advice: role == .operator ? "ask an administrator for that role" : "ask an administrator to do it")
  }

  func role(of intent: Intent, in site: SiteSnapshot) -> UserRole {
    intent.role(in: site, stored: storedVersions(of: site).kubernetes)
  }

  func authorize(_ intent: Intent, in site: SiteSnapshot) throws {
    guard user.role < .administrator else { return }
    do { try require(role(of: intent, in: site), to: intent.summary) } catch var error as EaselError {
      if case .changeCluster = intent, user.role == .operator {
        error.remedy =
          "an operator can scale, and upgrade to versions that the site has stored; ask an administrator for other changes"
      }
      throw error
    }
  }

  func authorize(_ changes: Changes) throws {
    guard user.role < .administrator else { return }
    let site = try snapshot
    // The highest role first, so that the refusal names what is enough.
    for intent in changes.intents.sorted(by: { role(of: $0, in: site) > role(of: $1, in: site) }) {
      try authorize(intent, in: site)
    }
  }

  func maySubmit(_ changes: Changes) -> Bool { (try? authorize(changes)) != nil }

  /// Logs are written by other programs: only administrators see what looks like a secret in them.
  func masked(_ lines: [String]) -> [String] {
    guard user.role < .administrator, !lines.isEmpty else { return lines }
    return SecretFilter(values: []).filter(lines.joined(separator: "\n")).split(
      separator: "\n", omittingEmptySubsequences: false
    ).map(String.init)
  }
}

extension Intent {
  /// Without its values: `delete cluster edge`.
  var summary: String {
    let words: [String]
    switch self {
    case .run(let verb, let cluster, let machine, _): words = [verb.words, machine ?? cluster]
    case .host(let action, let names): words = [action.words] + names
    default:
      let (name, fields) = (try? JSON(parsing: JSONWriter.encode(self)))?.object?.first ?? ("", .null)
      words =
        [name.inWords] + ["name", "machine", "cluster", "host", "operation"].compactMap { fields[$0].string }.prefix(1)
    }
    return String(words.joined(separator: " ").escapingControls.prefix(200))
  }
}
