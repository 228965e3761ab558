import FoundationEssentials
import Glibc
import Testing

/// The first command of a newcomer: names as ssh knows them, and nothing else.
@Suite(.enabled(if: AgentHost.isPossible, "openssh-server is not installed: run `make test`"))
struct HostAddTests {
  @Test(.timeLimit(.minutes(2)))
  func `names as in ssh's configuration are enough, and the first of them make the site`() async throws {
    let site = try TestSite()
    let folder = String(site.path.dropLast("/site".count))
    let hosts = [try await AgentHost(folder + "/a"), try await AgentHost(folder + "/b")]
    var config = ""
    for (name, host) in zip(["n1", "n2"], hosts) {
      config +=
        "Host \(name)\n  HostName 127.0.0.1\n  Port \(host.port)\n  User root\n  IdentityFile \(host.folder)/login\n"
      config += "  IdentitiesOnly yes\n  UserKnownHostsFile \(folder)/operators\n"
    }
    try Data(config.utf8).write(to: URL(filePath: folder + "/config"))
    let words = ["host", "add", "n1", "n2", "--ssh-config", folder + "/config", "--yes"]

    let unknown = try await site.easel(words)
    #expect(unknown.status == 3 && unknown.errors.contains("the key of n1") && unknown.errors.contains("the key of n2"))
    #expect(try await site.easel("get", "hosts", "-o", "name").output.isEmpty)

    let keys = [try await hosts[0].fingerprint("host_key"), try await hosts[1].fingerprint("host_key")]
    let added = try await site.easel(words + ["--wait"] + keys.flatMap { ["--host-key", $0] })
    #expect(added.status == 0, "\(added.errors)")
    let seen = try JSON(try await site.easel("get", "host", "n2", "-o", "json").output)
    #expect(seen["spec.address"] == .string(hosts[1].address) && seen["spec.sshHost"] == .string("n2"))
    #expect(seen["status.phase"] == .string("Ready"))
  }

  @Test func `what is about one host is refused for several`() async throws {
    let site = try TestSite()
    let run = try await site.easel("host", "add", "n1", "n2", "--address", "192.0.2.7")
    #expect(run.status == 2 && run.errors.contains("--address applies to one host"))
    #expect(access(site.path + "/state.db", F_OK) != 0)
  }
}
