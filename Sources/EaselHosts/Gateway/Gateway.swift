import CSys
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc

/// The sshd that invited hosts dial: the site's own, on its own port, run as the site's user. An invitation's key can only
/// register; the key of an accepted host can only listen on that host's loopback port. It runs while either exists.
package struct Gateway: Sendable {
  package static let defaultPort = 7422
  /// Below the range from which Linux picks the ports of clients.
  static let tunnelPorts = 20_000...32_000

  let state: String
  /// The `easel` that sshd starts for each request.
  let program: String
  var folder: String { state + "/gateway" }

  package init(state: String, program: String) { (self.state, self.program) = (state, program) }

  package var exists: Bool { access(folder, F_OK) == 0 }

  struct Records: Codable {
    var port = Gateway.defaultPort
    var invitations: [Invitation] = []
    /// Members of a cluster that is being adopted, by name, and until when they are admitted although the site does not have them.
    var expected: [String: Host.Spec]?
    var expectedUntil: Timestamp?
  }

  /// Admits, for a day, hosts that have dialled another site. An adoption needs their response before it can add them.
  package func expect(_ specs: [String: Host.Spec], beside hosts: [Host], now: Timestamp) async throws {
    try change { ($0.expected, $0.expectedUntil) = (specs, now.adding(seconds: 86_400)) }
    try await reconcile(hosts: hosts, now: now)
  }

  package func expected(_ name: String) -> Host.Spec? { (try? records())?.expected?[name] }

  func records() throws -> Records {
    let text = LocalFile.text(folder + "/invitations.json")
    guard !text.isEmpty else { return Records() }
    do { return try Records(json: Array(text.utf8)) } catch {
      throw EaselError(
        .failed, .gatewayUnreadable, "\(folder)/invitations.json is damaged",
        advice: "delete it, and invite pending hosts again")
    }
  }

  /// Changes the records under a lock. What the change has done before it throws is kept.
  func change<T>(_ body: (inout Records) throws -> T) throws -> T {
    let lock = try self.lock("records")
    defer { lock.release() }
    var records = try records()
    let result = Result { try body(&records) }
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys]
    try update("invitations.json", String(decoding: try encoder.encode(records), as: UTF8.self))
    try update("invited.keys", records.invitations.map { line(role: "invitation", $0.id, key: $0.key) }.joined())
    return try result.get()
  }

  /// Admits exactly the site's registered hosts, and starts or stops sshd. The engine calls it.
  package func reconcile(hosts: [Host], now: Timestamp) async throws {
    try change { records in
      // One that the site has, and later removes, is not admitted again.
      records.expected =
        records.expectedUntil ?? .zero > now
        ? records.expected?.filter { name, _ in !hosts.contains { $0.name == name } } : nil
      let specs =
        hosts.map { (name: $0.name, spec: $0.spec) } + (records.expected ?? [:]).map { (name: $0.key, spec: $0.value) }
      let tunnels = specs.filter { $0.spec.tunnel != nil }.sorted { $0.name < $1.name }
      let keys = Set(tunnels.compactMap { $0.spec.tunnel?.key })
      // A restored site has no records.
      if let port = tunnels.first?.spec.tunnel?.gatewayPort { records.port = port }
      records.invitations.removeAll { now.seconds(since: $0.expiresAt) > 7 * 86_400 }
      records.editRegistrations { if keys.contains($0.key) { $0.state = .accepted } }
      let lines = tunnels.map { host in
        line(
          role: "host", host.name, key: host.spec.tunnel?.key ?? "",
          options: ",port-forwarding,permitlisten=\"127.0.0.1:\(host.spec.port ?? 0)\"")
      }
      try update("hosts.keys", lines.joined())
    }
    try await startOrStop(now: now)
  }

  func startOrStop(now: Timestamp) async throws {
    let lock = try self.lock("sshd")
    defer { lock.release() }
    let records = try records()
    let isNeeded =
      !LocalFile.text(folder + "/hosts.keys").isEmpty
      || records.invitations.contains {
        $0.state(at: now) == .open || $0.registrations.contains { $0.state == .pending }
      }
    switch (listener, isNeeded) {
    case (nil, true): try await start(port: records.port)
    case (let pid?, false): kill(pid, SIGTERM)
    default: break
    }
  }

  /// The process of sshd; after a reboot the number in its file may be another's.
  var listener: Int32? {
    guard let pid = Int32(LocalFile.text(folder + "/sshd.pid").trimmed), pid > 1 else { return nil }
    let file = csys_open_read("/proc/\(pid)/cmdline", true)
    guard file >= 0 else { return nil }
    defer { _ = close(file) }
    var bytes = [UInt8](repeating: 0, count: 8192)
    let count = read(file, &bytes, bytes.count)
    return String(decoding: bytes.prefix(max(0, count)), as: UTF8.self).contains(folder + "/sshd_config") ? pid : nil
  }

  /// It follows from the site's key, so a restored site has it too.
  func hostKey() async throws -> Ed25519Key {
    Ed25519Key(from: Array(LocalFile.text(try await SiteKey.ensure(in: state).file).utf8), purpose: "gateway")
  }

  static var user: String { getpwuid(geteuid()).map { String(cString: $0.pointee.pw_name) } ?? "" }

  private func start(port: Int) async throws {
    guard let sshd = findProgram("sshd") ?? findProgram("sshd", in: "/usr/sbin:/sbin") else {
      throw EaselError(
        .failed, .sshMissing, "hosts dial the site through sshd, which is not installed here",
        advice: "install the OpenSSH server (Debian: openssh-server); its own service may stay off")
    }
    // Without PAM, sshd refuses the keys of a locked account.
    let isLocked = LocalFile.text("/etc/shadow").split(separator: "\n").contains { $0.hasPrefix("\(Self.user):!") }
    try update("host_key", try await hostKey().privateFile)
    try update(
      "sshd_config",
      """
      Port \(port)
      HostKey "\(folder)/host_key"
      PidFile "\(folder)/sshd.pid"
      AuthorizedKeysFile "\(folder.replacing("%", with: "%%"))/hosts.keys" "\(folder.replacing("%", with: "%%"))/invited.keys"
      AllowUsers \(Self.user)
      AuthenticationMethods publickey
      PermitRootLogin forced-commands-only
      StrictModes no
      UsePAM \(isLocked ? "yes" : "no")
      AllowTcpForwarding remote
      AllowStreamLocalForwarding no
      AllowAgentForwarding no
      PermitTTY no
      PermitUserRC no
      ClientAliveInterval 10
      ClientAliveCountMax 3
      MaxStartups 100:30:200
      LogLevel ERROR

      """)
    if geteuid() == 0 { _ = mkdir("/run/sshd", 0o755) }
    for file in ["sshd.log", "sshd.pid"] { _ = unlink("\(folder)/\(file)") }
    var launch = ChildProcess.Launch([sshd, "-f", folder + "/sshd_config", "-E", folder + "/sshd.log"])
    launch.newSession = true
    _ = await (try ChildProcess(launch)).wait()
    // It detaches before it listens, and writes its number afterwards.
    for _ in 0..<200 where listener == nil && !LocalFile.text(folder + "/sshd.log").contains("Cannot bind") {
      try await Task.sleep(for: .milliseconds(50))
    }
    guard listener == nil else { return }
    throw EaselError(
      .failed, .gatewayFailed,
      "sshd did not start on port \(port): \(HostFailure.summary(LocalFile.text(folder + "/sshd.log")))",
      advice: "if another program or site has that port, use: \(easel: "host invite --port PORT")")
  }

  private func line(role: String, _ name: String, key: String, options: String = "") -> String {
    let command = ShellWord.line([program, "--state", state, "host", "gateway", role, name])
    return "restrict\(options),command=\"\(command.replacing("\"", with: "\\\""))\" ssh-ed25519 \(key)\n"
  }

  private func update(_ name: String, _ text: String) throws {
    if LocalFile.text("\(folder)/\(name)") != text { try LocalFile.replace("\(folder)/\(name)", text) }
  }

  private func lock(_ name: String) throws -> FileLock {
    _ = mkdir(folder, 0o700)
    let path = "\(folder)/\(name).lock"
    do {
      return try FileLock.acquire(csys_open_append(path, 0o600), path: path)
    } catch {
      throw EaselError(.failed, .fileNotWritten, "\(error)")
    }
  }
}

extension Gateway.Records {
  mutating func editRegistrations(_ edit: (inout Registration) -> Void) {
    for outer in invitations.indices {
      for inner in invitations[outer].registrations.indices { edit(&invitations[outer].registrations[inner]) }
    }
  }
}
