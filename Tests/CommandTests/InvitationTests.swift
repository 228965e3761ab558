import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc
import Testing

@testable import EaselHosts

/// The gateway with OpenSSH's own client, on loopback. `make invite-test` runs the hosts' side on real hosts.
@Suite(.enabled(if: AgentHost.isPossible)) final class InvitationTests {
  private let site: TestSite
  private let port: Int

  init() throws { (site, port) = (try TestSite(), try Loopback.freePort()) }

  deinit {
    // The engine would start it again.
    for pid in site.enginePIDs() { kill(pid, SIGKILL) }
    if let pid = Gateway(state: site.path, program: "").listener { kill(pid, SIGTERM) }
  }

  private func invite(_ options: String = "") async throws -> (id: String, key: Ed25519Key) {
    let issued = try await JSON(site.output(of: "host invite --address 127.0.0.1 --port \(port) -o json" + options))
    return (issued["id"]?.string ?? "", try InvitationCode(issued["code"]?.string ?? "").key)
  }

  private func dial(_ key: Ed25519Key, options: [String] = [], _ command: String) async throws -> Run {
    let file = site.path + "/../key"
    try LocalFile.replace(file, key.privateFile)
    let fixed = [
      "BatchMode=yes", "IdentitiesOnly=yes", "StrictHostKeyChecking=no", "UserKnownHostsFile=/dev/null",
      "ExitOnForwardFailure=yes",
    ]
    let ssh =
      ["ssh", "-F", "/dev/null", "-i", file, "-p", "\(port)"] + fixed.map { "-o" + $0 } + options + ["127.0.0.1"]
    return try await TestSite.end(of: Loopback.start(ssh + (command.isEmpty ? [] : [command])))
  }

  private func identity(_ number: UInt8) -> Ed25519Key { Ed25519Key(from: [number], purpose: "test") }

  private func register(_ number: UInt8, as name: String = "shop", with key: Ed25519Key) async throws -> Run {
    try await dial(key, "register \(name) 192.0.2.\(number) \(identity(number).publicKey)")
  }

  @Test func `a pending host can do nothing, and an accepted one only listen on its own port`() async throws {
    let invitation = try await invite()
    #expect(try await register(1, with: invitation.key).output == "shop\n")
    #expect(try await dial(identity(1), "connect").errors.contains("Permission denied"))
    let free = try Loopback.freePort()
    for forwarding in [["-R", "127.0.0.1:\(free):127.0.0.1:\(free)"], ["-W", "127.0.0.1:\(port)"]] {
      #expect(try await dial(invitation.key, options: forwarding, forwarding[0] == "-W" ? "" : "script").status == 255)
    }
    #expect(try await dial(invitation.key, "id").errors.contains("may only connect"))
    #expect(try await site.easel("host", "accept", "shop", "--fingerprint", "SHA256:other").status == 3)

    try await site.output(of: "host accept shop --yes")
    try await site.eventually("the gateway admits the host") {
      try await self.dial(self.identity(1), "connect").status == 0
    }
    let reply = try await dial(identity(1), "connect").output
    #expect(reply.wholeMatch(of: /shop \d+ [A-Za-z0-9+\/]{68}\n/) != nil, "\(reply)")
    let own = reply.split(separator: " ")[1]
    #expect(try await dial(identity(1), options: ["-R", "127.0.0.1:\(own):127.0.0.1:\(free)"], "connect").status == 0)
    for forwarding in [
      ["-R", "127.0.0.1:\(free):127.0.0.1:\(free)"], ["-R", "\(site.path)/socket:127.0.0.1:\(free)"],
      ["-W", "127.0.0.1:\(port)"],
    ] {
      #expect(
        try await dial(identity(1), options: forwarding, forwarding[0] == "-W" ? "" : "connect").status == 255,
        "\(forwarding)")
    }
    for request in ["id", "agent", "register a 192.0.2.9 \(identity(9).publicKey)"] {
      #expect(try await dial(identity(1), request).errors.contains("may only connect"))
    }
    _ = try await dial(identity(1), "report sshd is not installed")
    #expect(try await site.output(of: "host invitations").contains("shop reports: sshd is not installed"))
  }

  @Test func `clones get names of their own, and a closed invitation says why on both sides`() async throws {
    let invitation = try await invite(" --uses 2")
    let names = [
      try await register(1, with: invitation.key).output, try await register(2, with: invitation.key).output,
    ]
    #expect(names[0] == "shop\n" && names[1].hasPrefix("shop-"))
    #expect(try await register(1, with: invitation.key).output == "shop\n")
    #expect(try await register(3, as: "late", with: invitation.key).errors.contains("already used"))
    #expect(try await site.output(of: "host invitations").contains("late at 192.0.2.3 was refused"))
    try await site.output(of: "host reject shop")
    #expect(try await register(1, with: invitation.key).errors.contains("rejected"))

    let other = try await invite()
    try await site.output(of: "host revoke \(other.id)")
    #expect(try await register(4, with: other.key).errors.contains("revoked"))
    let gateway = Gateway(state: site.path, program: TestSite.program)
    let third = try await invite()
    let error = #expect(throws: EaselError.self) {
      try gateway.requireOpen(third.id, now: Timestamp.wallClock().adding(seconds: 3601))
    }
    #expect(error?.message == "the invitation is expired")
    for id in [invitation.id, third.id] { try await site.output(of: "host revoke \(id)") }
    try await site.eventually("sshd ends with the last invitation") { gateway.listener == nil }
  }

  @Test func `a code survives being read aloud, and any other text is refused or is another code`() throws {
    var state: UInt64 = 1
    func below(_ limit: Int) -> Int {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return Int(state >> 33) % limit
    }
    for round in 0..<300 {
      var code = InvitationCode(
        user: ["root", "alice"][round % 2], address: "10.0.0.1", port: [7422, 22, 9][round % 3], siteKey: "\(round)")
      code.secret = (0..<16).map { _ in UInt8(below(32)) }
      let halves = code.description.split(separator: "/")
      let spoken = halves[1].lowercased().replacing("0", with: "o").replacing("1", with: "l").replacing("-", with: " ")
      #expect(try InvitationCode(" \(halves[0])/\(spoken)\r\n") == code)
      var damaged = Array(code.description)
      damaged[below(damaged.count)] = Array("'$;U/@:-é7")[below(10)]
      guard let other = try? InvitationCode(String(damaged)) else { continue }
      #expect(InvitationCode.isWord(other.user) && InvitationCode.isWord(other.address))
      #expect(other != code || String(damaged) == code.description)
    }
  }
}
