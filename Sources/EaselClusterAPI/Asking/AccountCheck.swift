internal import EaselModel

/// What an environment says of credentials that it accepts.
package enum Permissions: Sendable, Hashable {
  /// It cannot be asked about them.
  case unchecked
  /// Those that creating clusters needs and that are missing; none if all are there.
  case missing([String])
}

/// The same for people.
package struct AccountAnswer: Codable, Sendable {
  package var text: String
  /// False if clusters cannot be created with them.
  package var isComplete: Bool
  package var advice: String

  package init(text: String, isComplete: Bool, advice: String = "") {
    (self.text, self.isComplete, self.advice) = (text, isComplete, advice)
  }
}

extension Environment {
  /// Asks the environment about the credentials of an account. Blocks.
  ///
  /// - Throws: as `check`.
  package func answer(about account: String, _ inquiry: Inquiry) throws -> AccountAnswer {
    let accepts = "\(title) accepts the credentials of \(account)"
    let permissions = try check(inquiry)
    if let expiry = try expiry(inquiry) {
      return AccountAnswer(text: "\(accepts), but \(expiry.message)", isComplete: false, advice: expiry.advice)
    }
    switch permissions {
    case nil:
      return AccountAnswer(
        text: "\(title) cannot be asked about credentials; the first cluster will show whether they are right",
        isComplete: true)
    case .unchecked: return AccountAnswer(text: "\(accepts); their permissions are unchecked", isComplete: true)
    case .missing([]):
      return AccountAnswer(text: "\(accepts), and they have the main permissions to create clusters", isComplete: true)
    case .missing(let names):
      return AccountAnswer(
        text: "\(accepts), but they lack permissions: \(names.joined(separator: ", "))", isComplete: false,
        advice: "add them to the account's policies")
    }
  }

  /// Asks the environment whether it accepts an account's credentials. Blocks.
  ///
  /// - Returns: nil where accounts have none.
  /// - Throws: `CredentialsRefused`, `Unreachable` if something else answers, or what sending throws.
  package func check(_ inquiry: Inquiry) throws -> Permissions? {
    do { return try credentials?.check(inquiry) } catch let refusal as Inquiry.Refusal {
      guard refusal.isMeant else {
        throw EaselError(
          .failed, .unreachable, "\(title) does not check the credentials (\(refusal.words))",
          advice: "check the address")
      }
      throw EaselError(
        .refused, .credentialsRefused, "\(title) refuses the credentials (\(refusal.words))",
        advice: "renew them, then run: \(easel: "account add NAME --environment ENVIRONMENT")")
    }
  }
}
