/// Credentials for kubectl.
package enum KubeconfigText {
  /// The same credentials by way of another address. The certificate is still checked against the name that stood there.
  package static func text(_ text: String, through address: String, port: Int = 6443) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      let setting = line.drop { $0 == " " }
      let server = "server: https://"
      guard setting.hasPrefix(server) else { return String(line) }
      let indent = String(repeating: " ", count: line.count - setting.count)
      let name = setting.dropFirst(server.count).prefix { $0 != ":" }
      let host = address.contains(":") ? "[\(address)]" : address
      return "\(indent)\(server)\(host):\(port)\n\(indent)tls-server-name: \(name)"
    }.joined(separator: "\n")
  }
}
