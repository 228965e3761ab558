import EaselAgentProtocol
import EaselHostPlan
import EaselModel
import Glibc
import Testing

@testable import EaselAgent
@testable import EaselHosts

/// Login shells that print, behind a real sshd on loopback.
@Suite(.enabled(if: LoopbackSSH.isInstalled, "openssh-server is not installed"), .timeLimit(.minutes(15)))
struct LoginOutputTests {
  let folder = TestFolder()

  static let shells = [
    "echo Welcome", "printf Welcome", "printf '\\033[1mhi\\033[0m\\r\\n{\"id\":1}\\n\\377{'",
    "echo 'rc: foo: command not found' >&2; printf 'No space left on device' >&2",
    "echo 'error Loading modules'; echo 'clock offset 3'; echo ok; echo prefix=/opt/easel/local; printf 'file 1 of 2'",
    "seq 50000; seq 50000 >&2",
  ]

  private func server(printing shell: String) async throws -> LoopbackSSH {
    let ssh = try await LoopbackSSH(folder)
    mkdir(folder("bin"), 0o755)
    folder.write("bin/systemctl", "#!/bin/sh\nexit 0\n", mode: 0o755)
    folder.write(
      "shell", "#!/bin/sh\n\(shell)\nPATH=\(folder("bin")):$PATH\nexec sh -c \"$SSH_ORIGINAL_COMMAND\"\n", mode: 0o755)
    folder.write("authorized", "command=\"\(folder("shell"))\" \(try #require(folder.read("login.pub")))", mode: 0o600)
    let scan = HostKeyScan(ssh.settings())
    try scan.trust(try await scan.scan(ssh.target()))
    return ssh
  }

  @Test(arguments: shells) func `requests, pushes and pulls work, and a refusal keeps its reason`(shell: String)
    async throws
  {
    let ssh = try await server(printing: shell)
    var agent = ssh.agent()
    agent.receiveArguments += ["--outgoing", folder("out")]
    let client = AgentClient(SSHTransport(ssh.target(), ssh.settings(), agent: agent))
    _ = try await client.adopt(site)

    let text = String(repeating: "offset 7\nerror Not one\n", count: 9000)
    mkdir(folder("out"), 0o700)
    folder.write("out/data", text)
    let reference = ContentReference(sha256: SHA256.hex(Array(text.utf8)), size: Int64(text.utf8.count), name: "data")
    #expect(try await ContentPush(client).push([.init(reference, path: folder("out/data"))]) == reference.size)
    #expect(try await client.missingContent([reference.sha256]).missing.isEmpty)

    let pull = FilePull(client, fence: site)
    #expect(try await pull.pull("data", to: folder("copy")) == reference)
    #expect(folder.read("copy") == text)
    let refusal = await #expect(throws: EaselError.self) {
      try await FilePull(client, fence: Fence(site: "other", epoch: 1)).pull("data", to: folder("refused"))
    }
    #expect(refusal?.code == "OwnedByAnotherSite")
    await client.close()
    await ssh.stop()
  }

  @Test(arguments: shells) func `the agent is installed`(shell: String) async throws {
    let ssh = try await server(printing: shell)
    folder.write("small-agent", "#!/bin/sh\necho \"ran $1\"\n", mode: 0o755)
    var installer = AgentInstaller(ssh.target(), ssh.settings(), binary: folder("small-agent"))
    installer.prefix = folder("root")
    let facts = try await installer.probe()
    #expect(facts.machine == "x86_64" && facts.layout == .standard)
    #expect(try await installer.install() == AgentInstaller.Result(copied: true, said: "ran install-unit\n"))
    await ssh.stop()
  }

  @Test func `a shell that never stops printing is named as the cause`() async throws {
    let ssh = try await server(printing: "yes 'a long line of a banner that never ends'")
    let client = AgentClient(SSHTransport(ssh.target(), ssh.settings(), agent: ssh.agent()))
    let error = await #expect(throws: EaselError.self) { try await client.hello() }
    #expect(error?.message.contains("login shell prints") == true)
    await ssh.stop()
  }
}

@Suite struct LoginOutputFilterTests {
  @Test(arguments: 1...20 as ClosedRange<UInt64>)
  func `whatever precedes it and however it is split, exactly the agent's output passes`(seed: UInt64) throws {
    var random = Seeded(state: seed)
    let pieces = ["\n", "\r\n", "{", "}", "{\"id\":", "\"", "offset ", "file ", "error ", "x", " ", "é", "\0"]
    let channels: [(String, (ArraySlice<UInt8>) -> Int?)] = [
      (String(decoding: try RPC.answer(.number(1), Empty()), as: UTF8.self), FirstLine.message),
      (String(decoding: RPC.failure(nil, RPCFailure("RunnerNotRunning", "no")), as: UTF8.self), FirstLine.message),
      ("offset 0", { FirstLine.offset(in: $0) { $0 == 0 } }), ("file 12 \(SHA256.hex([1]))", FirstLine.file),
    ]
    for (first, start) in channels {
      let noise = (0..<Int.random(in: 0...60, using: &random)).compactMap { _ in pieces.randomElement(using: &random) }
      let output = Array("\(first)\nrest\n\(first)\nend".utf8)
      var rest = (Array(noise.joined().utf8) + output)[...]
      var filter = LoginOutputFilter(hasLoginShell: true, start: start)
      var passed: [UInt8] = []
      while !rest.isEmpty {
        let count = Int.random(in: 1...40, using: &random)
        passed += try filter.pass(Array(rest.prefix(count)))
        rest = rest.dropFirst(count)
      }
      #expect(passed == output && filter.refusal == nil, "after \(noise.joined().debugDescription)")
    }
  }
}
