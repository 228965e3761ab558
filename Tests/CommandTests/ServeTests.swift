import EaselModel
import EaselProcess
import EaselSimulation
import EaselSiteAPI
import FoundationEssentials
import Testing

/// `easel serve` with clients that misbehave, vanish, or belong to another release.
@Suite struct ServeTests {
  /// The lines that a viewer gets for this input, after the greeting.
  private func replies(of site: TestSite, to input: String) async throws -> [String] {
    let run = try await site.easel(["serve", "--user", "vera", "--role", "viewer"], input: input)
    #expect(run.status == 0, "\(run.errors)")
    return run.output.split(separator: "\n").dropFirst().map(String.init)
  }

  /// A client whose frames pass through sed in each direction.
  private func client(of site: TestSite, requests: String = "", replies: String = "") throws -> RemoteSite {
    let script = "out=$1 back=$2; shift 2; exec \"$@\" < <(sed -uE \"$out\") > >(sed -uE \"$back\")"
    let command = ["bash", "-c", script, "-", requests, replies] + site.serveCommand(as: .administrator)
    return try RemoteSite(Transport(name: "there") { _ in command })
  }

  private func failure(_ work: @escaping @Sendable () throws -> Void) async -> EaselError? {
    do { try await onOwnThread(work) } catch { return error as? EaselError }
    return nil
  }

  @Test func `malformed and oversized requests get an error, and the next one works`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let other = try site.client(.overPipe, as: .viewer)
    let cases = [
      ("GET / HTTP/1.1", "BadRequest"), ("1 Ping {", "BadRequest"), ("1 GetUsage {\"host\":5}", "BadRequest"),
      ("1 Unheard {}", "UnknownRequest"),
      ("1 Ping {\"later\":true}", "UnknownRequest"), ("1 Ping " + String(repeating: "[", count: 200_000), "BadRequest"),
      ("1 Ping {\"later\":" + String(repeating: "[", count: 200_000), "BadRequest"),
      ("1 GetUsage {\"host\":\"" + String(repeating: "x", count: 5 << 20) + "\"}", "TooLarge"),
    ]
    let lines = try await replies(of: site, to: cases.map { $0.0 + "\n" }.joined() + "2 Ping {}\n")
    #expect(lines.count == cases.count + 1 && lines.last?.hasPrefix("2 reply ") == true)
    for (line, (request, code)) in zip(lines, cases) {
      #expect(line.contains(" error ") && line.contains(code), "\(request.prefix(40)): \(line.prefix(200))")
    }
    #expect(try await onOwnThread { try other.snapshot() }.hosts.count == 1)
  }

  @Test(arguments: [1, 2] as [UInt64])
  func `every damaged request of a viewer is answered, and changes nothing`(seed: UInt64) async throws {
    let site = try await TestSite.simulated(hosts: 2)
    try await site.output(of: "create cluster edge --control-plane 1 --workers 0 --version v1.31.4 --yes --wait")
    var random = RandomSource(seed: seed)
    let numbers = ["-1", "0", "\(Int64.max)", "\(Int64.min)"]
    let requests = try Fixtures.lines("requests.txt").dropFirst().map { line -> String in
      let words = line.split(separator: " ", maxSplits: 3)
      if words[3].contains(/:\d+/) {
        return "\(words[2]) " + words[3].replacing(/:\d+/) { _ in ":" + (numbers.randomElement(using: &random) ?? "") }
      }
      var text = Array(words[3])
      text[Int.random(in: text.indices, using: &random)] = "\"{}[]\\0/ ,".randomElement(using: &random) ?? " "
      return "\(words[2]) \(String(text))"
    }
    let lines = try await replies(of: site, to: requests.enumerated().map { "\($0 + 1) \($1)\n" }.joined())
    #expect(
      Set(lines.compactMap { $0.firstMatch(of: #/^(\d+) (reply|error) /#).flatMap { Int($0.1) } })
        == Set(1...requests.count))
    let records = try site.client(.inProcess, as: .viewer).send(ListAuditRecords())
    #expect(Set(records.filter { $0.actor == "vera" }.map(\.verb)) == ["refuse"])
  }

  @Test func `a lost connection is reported, and the copy catches up after it is back`() async throws {
    let site = try await TestSite.simulated(hosts: 2)
    let down = site.parent + "/down"
    // The first line of input after the file appears ends the connection.
    let script =
      "down=$1; shift; [ ! -e $down ] || { echo no route >&2; exit 255; }; exec \"$@\" < <(while read -r line && [ ! -e $down ]; do echo \"$line\"; done)"
    let command = ["bash", "-c", script, "-", down] + site.serveCommand(as: .viewer)
    let client = try RemoteSite(Transport(name: "there") { _ in command })
    #expect(try await onOwnThread { try client.snapshot() }.hosts.count == 2)
    try Data().write(to: URL(filePath: down))
    #expect(await failure { _ = try client.snapshot() }?.message == "the connection to there was lost")
    #expect(await failure { _ = try client.snapshot() }?.message == "cannot connect to there: no route")
    try await site.output(of: "host remove host2 --yes --wait")
    try FileManager.default.removeItem(atPath: down)
    try await site.eventually("it is back") {
      (try? await onOwnThread { try client.snapshot() })?.hosts.map(\.name) == ["host1"]
    }
  }

  @Test func `another release works, or the error names the side to upgrade`() async throws {
    let site = try await TestSite.simulated(hosts: 2)
    try await site.output(of: "create cluster edge --control-plane 1 --workers 0 --version v1.31.4 --yes --wait")
    let otherBuild = "1,2s/\"build\":[{][^}]*[}]/\"build\":{\"version\":\"9.0.0\",\"digest\":\"later\"}/;"
    let (here, there) = ("upgrade Easel on this machine", "upgrade Easel on the site's machine")
    // A later site has a field that this client does not know.
    let later = try client(of: site, requests: otherBuild, replies: otherBuild + "s/\"controlPlane\":/\"future\":1,&/g")
    let cluster = try #require(try await onOwnThread { try later.snapshot() }.clusters.first(named: "edge"))
    #expect(await failure { try later.send(SubmitChanges(Changes([.setMaintenance(host: "host2", on: true)]))) } == nil)
    let change = Changes([.changeCluster(name: "edge", spec: cluster.spec, expecting: nil)])
    #expect(await failure { try later.send(SubmitChanges(change)) }?.advice == here)
    // An earlier site knows neither a request nor a field.
    let earlier = try client(of: site, requests: otherBuild + "s/ VerifyAudit / Future /; s/ Ping [{]/&\"future\":1/")
    #expect(await failure { try earlier.send(VerifyAudit()) }?.advice == there)
    #expect(await failure { try earlier.send(Ping()) }?.advice == there)
    #expect(
      await failure { _ = try client(of: site, replies: "s/\"oldestVersion\":1/\"oldestVersion\":2/") }?.advice == here)
  }

  @Test func `an address is refused, or reaches ssh as one host and one command`() throws {
    #expect(
      try Transport.sshArguments("ssh://anna@[::1]:2222/srv/my site") == [
        "-l", "anna", "-p", "2222", "--", "::1", "easel --state '/srv/my site' serve",
      ])
    #expect(try Transport.sshArguments("ssh+sudo://hub") == ["--", "hub", "sudo -n easel serve"])
    var (random, accepted) = (RandomSource(seed: 38), 0)
    let pieces = ["host", "@", ":", "22", "-o", "[", "]", " ", ";", "$(x)", "/", "'", "\n", "."]
    for _ in 0..<3000 {
      let url =
        "ssh://"
        + (0..<Int.random(in: 0...5, using: &random)).map { _ in pieces.randomElement(using: &random) ?? "" }.joined()
      guard let arguments = try? Transport.sshArguments(url) else { continue }
      accepted += 1
      let values = arguments.dropLast().filter { !["-l", "-p", "--"].contains($0) }
      #expect(
        arguments.suffix(3).first == "--" && values.allSatisfy { $0.wholeMatch(of: /[\w.:@][\w.:@-]*/) != nil },
        "\(url)")
      let state = String(url.dropFirst(6).drop { $0 != "/" })
      #expect(arguments.last == (state.count > 1 ? "easel --state \(state.shellWord) serve" : "easel serve"))
    }
    #expect(accepted > 100)
  }

  @Test func `a certificate's lifetime is read as it is written, within its limits`() throws {
    var random = RandomSource(seed: 38)
    for _ in 0..<500 {
      let (hours, minutes) = (Int.random(in: 0...30, using: &random), Int.random(in: 0...99, using: &random))
      let seconds = hours * 3600 + minutes * 60
      let request = try? IssueCredential(
        cluster: "edge", ttl: (hours > 0 ? "\(hours)h" : "") + (minutes > 0 ? "\(minutes)m" : ""))
      #expect(request?.seconds == ((600...86_400).contains(seconds) ? seconds : nil))
    }
    for ttl in ["", "8", "-8h", "1d", "8h ", "1m1h", "99999999999999999999h"] {
      #expect((try? IssueCredential(cluster: "edge", ttl: ttl)) == nil)
    }
  }
}
