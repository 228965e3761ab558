import EaselAppliance
import EaselContent
import EaselFiles
import EaselModel
import EaselProcess
import EaselSimulation
import Glibc
import TestServers
import Testing

/// Real receivers of a simulated site. The lab has Alertmanager.
@Suite struct NotificationTests {
  @Test func aWebhookAndAProgramHearOfAFindingAndOfItsEnd() async throws {
    let site = try await TestSite.simulated(hosts: 3)
    let (server, program) = (try TestServer { _ in TestServer.Answer() }, "\(site.parent)/notify")
    _ = try Shell.sh(#"printf '#!/bin/sh\ncat >>"$0.log"\n' >"$1" && chmod +x "$1""#, program)
    _ = try await site.output(of: "create cluster edge --control-plane 3 --yes --wait")
    _ = try await site.output(of: "site set --notify \(server.address)/hooks/T0KEN --notify \(program)")
    for (index, verb) in ["power-off", "power-on"].enumerated() {
      _ = try await site.output(of: "host \(verb) host2 --yes --wait")
      try await site.eventually("the end of the engine") { site.enginePIDs().isEmpty }
      #expect(server.requests.count == index + 1)
      #expect(try await site.output(of: "metrics").contains(#"easel_host_up{site="site",host="host2"} \#(index)"#))
    }
    #expect(
      server.requests.allSatisfy { $0.path == "/hooks/T0KEN" && $0.headers["content-type"] == "application/json" })
    let lines = try Shell.sh(#"cat "$1.log""#, program).split(separator: "\n").map(String.init)
    for texts in [server.requests.map { String(decoding: $0.body, as: UTF8.self) }, lines] {
      let notices = try texts.map { try JSON($0) }
      #expect(
        notices.map { $0["type"]?.string } == ["firing", "resolved"] && Set(notices.map { $0["id"]?.string }).count == 1
      )
      for notice in notices {
        #expect(notice["cause"]?.string == "HostDown" && notice["simulated"] == .bool(true))
        #expect(notice["evidence"]?.array.isEmpty == false && notice["command"]?.string?.hasPrefix("easel ") == true)
      }
    }
    #expect(try Shell.run(["grep", "-rq", "T0KEN", site.path]).status == 1)
  }

  @Test func aFileSetsTheSameAndItsOutputCanBeAppliedAgain() async throws {
    let (site, server) = (
      try await TestSite.simulated(hosts: 1), try TestServer { _ in TestServer.Answer(status: 403) }
    )
    let file =
      "apiVersion: easel.internal/v1\nkind: Site\nmetadata: {name: site}\nspec:\n  automation: {repair: off}\n  notify: ['\(server.address)/T0KEN']\n"
    #expect(
      try await site.easel(["apply", "-f", "-", "--yes"], input: file).output.contains(
        "--renew-certificates off --repair off"))
    let shown = try await site.output(of: "site show -o yaml")
    for text in [file, shown] {
      #expect(try await site.easel(["apply", "-f", "-"], input: text).output == "site/site unchanged\n")
    }
    let test = try await site.easel("site", "test-notify")
    #expect(test.status == 1 && test.errors.contains("status 403") && !(test.errors + shown).contains("T0KEN"))
    #expect(server.requests.map(\.path) == ["/T0KEN"])
  }

  @Test func aTestNamesTheReceiverThatAcceptsBesideOneThatFails() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let good = try TestServer { _ in TestServer.Answer(status: 200) }
    let bad = try TestServer { _ in TestServer.Answer(status: 403) }
    _ = try await site.output(of: "site set --yes --notify \(good.address)/a --notify \(bad.address)/b")
    let test = try await site.easel("site", "test-notify")
    #expect(test.status == 1 && test.errors.contains("accepted by \(good.address)"), "\(test.errors)")
  }

  @Test(arguments: [301, 302, 303, 307, 308])
  func aRedirectToALoginPageIsNoDelivery(status: Int) async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let portal = try TestServer {
      $0.path == "/login" ? .init(status: 200) : .init(status: status, headers: ["Location: /login"])
    }
    _ = try await site.output(of: "site set --yes --notify \(portal.address)/a --notify alertmanager+\(portal.address)")
    let test = try await site.easel("site", "test-notify")
    #expect(test.status == 1 && test.errors.contains("it redirects"), "\(test.errors)")
    #expect(!test.errors.contains("accepted by"), "\(test.errors)")
  }

  @Test func aTestRunsInTheEnvironmentOfTheEngine() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let program = "\(site.parent)/notify"
    _ = try Shell.sh(#"printf '#!/bin/sh\ntest -n "$SPOOL"\n' >"$1" && chmod +x "$1""#, program)
    _ = try await site.output(of: "site set --notify \(program)")
    try await site.eventually("the end of the engine") { site.enginePIDs().isEmpty }
    func testAtLogin() throws -> Int32 {
      try Shell.run(["env", "SPOOL=1", TestSite.program, "--state", site.path, "site", "test-notify"]).status
    }
    // The engine that this starts has the variable too.
    #expect(try testAtLogin() == 0)
    try await site.eventually("the end of the engine") { site.enginePIDs().isEmpty }

    let service = try site.start(["engine"])
    defer { service.signal(SIGTERM) }
    try await site.eventually("the engine leads") {
      try JSON(try await site.easel("engine", "status", "-o", "json").output)["running"] == .bool(true)
    }
    #expect(try testAtLogin() == 1)
  }

  @Test func aScriptWithTheLineEndingsOfWindowsIsNotCalledMissing() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let program = "\(site.parent)/notify"
    _ = try Shell.sh(#"printf '#!/bin/sh\r\ntrue\r\n' >"$1" && chmod +x "$1""#, program)
    let set = try await site.easel("site", "set", "--notify", program, "--backup-to", program)
    #expect(set.errors.contains("\(program) is not a folder"), "\(set.errors)")
    let test = try await site.easel("site", "test-notify")
    #expect(test.status == 1 && test.errors.contains("needs Unix line endings"), "\(test.errors)")
  }

  @Test func copiesThatBeginAgainRecallTheEarlierRecoveryKey() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let first = try await site.easel("site", "set", "--backup-to", site.path + "-copies")
    #expect(first.output.contains("The recovery key is") && !first.errors.contains("got earlier"))
    _ = try await site.output(of: "site set --backup-to none")
    let again = try await site.easel("site", "set", "--backup-to", site.path + "-copies")
    #expect(again.errors.contains("the recovery key that you got earlier"), "\(again.errors)")
  }

  @Test func onlyTheHostOfAURLIsShown() throws {
    let site = Site(metadata: Metadata(name: "site", uid: "site", createdAt: .zero))
    var random = RandomSource(seed: 1)
    func pick(_ texts: String...) -> String { texts[random.below(texts.count)] }
    for _ in 0..<200 {
      let url =
        pick("", "alertmanager+") + pick("http://", "https://") + pick("", "u:T0KEN@", "a@b:T0KEN@")
        + pick("host", "host:80", "[::1]:80") + pick("", "/", "/a@T0KEN", "?k=T0KEN")
      let masked = try #require(Receiver(url), "\(url)").masked(in: site)
      #expect(
        !masked.description.contains("T0KEN") && masked.isMasked == url.contains("T0KEN")
          && masked.masked(in: site) == masked)
    }
  }

  @Test func aProgramThatHangsIsEnded() {
    let error = #expect(throws: EaselError.self) {
      try Program.run(["sh", "-c", "sleep 600; true"], input: "unread", timeoutSeconds: 0.1)
    }
    #expect(error?.message.contains("has not ended within") == true)
  }
}
