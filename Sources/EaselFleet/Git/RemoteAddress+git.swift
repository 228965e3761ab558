import EaselFiles
import EaselModel
import FoundationEssentials

extension RemoteAddress {
  /// The address of a git repository. A path is made absolute.
  package init(ofRepository text: String) throws {
    let given = RemoteAddress(text.trimmed)
    let url = given.description
    func refusal(_ message: String) -> EaselError {
      EaselError(
        .usage, .invalidURL, message, advice: "use USER@HOST:PATH, ssh://USER@HOST/PATH or https://USER:TOKEN@HOST/PATH"
      )
    }
    let isKnown = !url.contains("://") || ["ssh://", "https://", "http://", "file://"].contains(where: url.hasPrefix)
    guard isKnown, !url.isEmpty, !url.hasPrefix("-"), !url.prefix(while: { $0 != "[" }).contains("::"),
      text.trimmed == text.oneLine(2000)
    else { throw refusal("\"\(SecretFilter.ofProgram(url).oneLine())\" is not the address of a git repository") }
    guard given.isHTTP || given.login == nil else { throw refusal("only an address for https can contain a password") }
    guard !given.isHTTP || !url.contains(where: "?#".contains) else {
      throw refusal("the address of a git repository has no query, and a token belongs before the host")
    }
    self = given.isLocal && !url.hasPrefix("file:") ? RemoteAddress(OperatorFile.normalized(url)) : given
  }

  var isHTTP: Bool { description.hasPrefix("http://") || description.hasPrefix("https://") }

  /// By git's rule: without a colon before the first slash, it is a path.
  package var isLocal: Bool { description.hasPrefix("file:") || !description.prefix { $0 != "/" }.contains(":") }
}

extension Git {
  /// Sends the login with each request to that server, and to no other.
  package mutating func logIn(to url: String, with login: Secret?) {
    config = config.filter { !$0.key.hasPrefix("credential.") && !$0.key.hasPrefix("http.") }
    guard let login else { return }
    let parts = login.text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false).map { part in
      URLComponents(string: "x:?\(part.replacing("#", with: "%23"))")?.query ?? String(part)
    }
    let user = parts[0]
    let password = parts.dropFirst().first ?? ""
    let origin = url.split(separator: "/").prefix(2).joined(separator: "//")
    config["http.extraHeader"] = "Authorization: Basic " + Data("\(user):\(password)".utf8).base64EncodedString()
    // After a redirect, git would send the header to the new server too.
    config["http.followRedirects"] = "false"
    config["credential.\(origin).helper"] =
      "!f() { printf '%s\\n' \("username=\(user)".shellWord) \("password=\(password)".shellWord); }; f"
  }

  /// The same repository for a server that has renamed it. Git asks the helper only for the server that the login is for.
  var followingRedirects: Git {
    var git = self
    git.config["http.extraHeader"] = nil
    git.config["http.followRedirects"] = nil
    return git
  }
}
