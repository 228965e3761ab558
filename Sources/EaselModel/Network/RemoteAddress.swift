/// An address that can contain a login. Printing it, in whatever way, leaves the login out.
package struct RemoteAddress: Sendable, CustomStringConvertible {
  /// Without the login.
  package let description: String
  /// `USER:TOKEN` or `TOKEN`, as it was written.
  package let login: Secret?

  /// Tokens contain slashes and at signs, and people do not encode them. So the login ends at the last at sign, unless that is clearly
  /// in the path. The user of an address for ssh is no secret, and stays.
  package init(_ text: String) {
    let start = text.firstRange(of: "://")?.upperBound ?? text.startIndex
    let (scheme, rest) = (text[..<start].lowercased(), text[start...])
    let authority = rest.prefix { $0 != "/" }
    let isInPath = { (at: String.Index) in !rest[at...].contains("/") && WebAddress.isHost(String(authority)) }
    let at = rest.lastIndex(of: "@").flatMap { $0 < authority.endIndex || !isInPath($0) ? $0 : nil }
    let isHTTP = !["", "ssh://", "ssh+sudo://", "file://"].contains(scheme)
    guard let at = isHTTP ? at ?? authority.lastIndex(of: "@") : authority.lastIndex(of: "@"),
      isHTTP || rest[..<at].contains(":")
    else {
      description = text
      login = nil
      return
    }
    description = String(text[..<start] + rest[at...].dropFirst())
    login = Secret(String(rest[..<at]))
  }

  /// With the login.
  package var whole: Secret {
    guard let login else { return Secret(description) }
    let start = description.firstRange(of: "://")?.upperBound ?? description.startIndex
    return Secret("\(description[..<start])\(login.text)@\(description[start...])")
  }
}
