import EaselHostPlan
import EaselModel

/// A static program cannot use the system's resolver itself.
enum Resolver {
  static func address(of name: String) async throws -> String {
    guard let found = await addresses(of: name)?.first else { throw APIError("\(name) has no IPv4 address") }
    return found
  }

  /// Nil if the resolver has failed, or was too slow.
  static func addresses(of name: String) async -> [String]? {
    if IPAddress(name)?.family == .v4 { return [name] }
    let listed = addresses(of: name, inHosts: Files.text("/etc/hosts") ?? "")
    guard listed.isEmpty else { return listed }
    // Status 2 means that the name is unknown.
    let output = await Subprocess.output(["/bin/sh", "-c", #"getent ahostsv4 -- "$1" || [ $? = 2 ]"#, "easel", name])
    return output?.split(separator: "\n").filter { $0.contains("STREAM") }.map { String($0.prefix { $0 != " " }) }
  }

  static func addresses(of name: String, inHosts text: String) -> [String] {
    let lines = text.split(whereSeparator: \.isNewline).map { line in
      line.prefix { $0 != "#" }.lowercased().split(whereSeparator: \.isWhitespace)
    }
    return lines.filter { $0.dropFirst().contains(name.lowercased()[...]) }.map { String($0[0]) }
      .filter { IPAddress($0)?.family == .v4 }
  }
}
