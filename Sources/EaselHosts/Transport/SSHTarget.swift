import EaselHostPlan
import EaselModel
import EaselProcess

/// The ssh destination of a host, and how to become root there.
package struct SSHTarget: Sendable, Hashable {
  /// The host's name in messages.
  package var host: String
  /// The destination for ssh: a name from ssh_config, a host name or an address.
  package var destination: String
  package var port: Int?
  package var user: String?
  /// An ssh_config that replaces the user's own.
  package var config: String?
  package var privilege: Host.Privilege
  /// The site's own key if the host has it; nil to log in as the user does.
  package var siteKey: String?
  private var keyAlias: String?

  package init(
    host: String, destination: String, port: Int? = nil, user: String? = nil, config: String? = nil,
    privilege: Host.Privilege = .root
  ) {
    self.host = host
    self.destination = destination
    self.port = port
    self.user = user
    self.config = config
    self.privilege = privilege
  }

  /// The target of a host object.
  package init(_ host: Host) {
    self.init(
      host: host.metadata.name, destination: host.spec.sshHost ?? host.spec.address, port: host.spec.port,
      user: host.spec.user, config: host.spec.sshConfig, privilege: host.spec.privilege)
    keyAlias = host.spec.hostKeyAlias
  }

  /// The options for the destination.
  package var selection: [String] {
    (config.map { ["-F", $0] } ?? []) + (port.map { ["-p", String($0)] } ?? []) + (user.map { ["-l", $0] } ?? [])
      + aliasOptions
  }

  /// The name or address that ssh would connect to; nil if it does not say.
  package func configuredHostName(_ settings: SSHSettings) async -> String? {
    await configuration(program: settings.program)?.split(separator: "\n").first { $0.hasPrefix("hostname ") }
      .map { String($0.dropFirst("hostname ".count)) }
  }

  /// What `ssh -G` prints; nil if ssh cannot be started.
  func configuration(program: String) async -> String? {
    var launch = ChildProcess.Launch([program, "-G"] + selection + ["--", destination])
    (launch.environment, launch.output) = (SSHSettings.environment(), .pipe)
    guard let child = try? ChildProcess(launch) else { return nil }
    var printed: [UInt8] = []
    while let bytes = try? await child.output?.read(), !bytes.isEmpty { printed += bytes }
    child.output?.close()
    _ = await child.wait()
    return String(decoding: printed, as: UTF8.self)
  }

  private var aliasOptions: [String] { keyAlias.map { ["-o", "HostKeyAlias=\($0)", "-o", "CheckHostIP=no"] } ?? [] }

  /// The options for logging in only with the site's key.
  var credentials: [String] {
    guard let siteKey else { return [] }
    return ["-o", "IdentityFile=\"\(siteKey)\"", "-o", "IdentitiesOnly=yes", "-o", "IdentityAgent=none"]
  }

  /// Refuses values that ssh would read as an option.
  func check() throws {
    for value in [destination, user ?? "x"] where value.isEmpty || value.hasPrefix("-") {
      throw EaselError(
        .usage, .badHostName, "\"\(value)\" is not a valid host or user for ssh", field: "spec.sshHost")
    }
  }

  /// Twelve characters that identify this target in the name of a control socket.
  var tag: String {
    // A connection with the site's key can only start the agent, so it is not shared with the user's own.
    let parts = [destination, port.map(String.init) ?? "", user ?? "", config ?? "", siteKey ?? ""] + aliasOptions
    return String(SHA256.hex(parts.joined(separator: "\n").utf8).prefix(12))
  }
}

/// Quoting for a remote shell.
enum ShellWord {
  /// Quotes the word if necessary.
  static func quote(_ word: String) -> String {
    let plain =
      !word.isEmpty
      && word.utf8.allSatisfy { byte in
        (48...57).contains(byte) || (65...90).contains(byte) || (97...122).contains(byte)
          || "/._-+:=@,".utf8.contains(byte)
      }
    guard !plain else { return word }
    return "'" + word.split(separator: "'", omittingEmptySubsequences: false).joined(separator: "'\\''") + "'"
  }

  static func line(_ words: [String]) -> String { words.map(quote).joined(separator: " ") }
}
