import FoundationEssentials
import Testing

struct GuardTests {
  @Test func `read-only also holds before a verb`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    try await site.output(of: "create cluster edge --workers 0 --yes --wait")
    for line in ["delete cluster edge --yes --wait", "cordon edge-cp-1 --yes", "site set --repair off"] {
      let run = try await site.easel(["--read-only"] + line.split(separator: " ").map(String.init))
      #expect(run.status == 3 && run.errors.contains("without --read-only"), "\(line)")
    }
    try await site.output(of: "--read-only delete cluster edge --dry-run")
    try await site.output(of: "--read-only scale edge --workers 0 --dry-run")
    #expect(try await site.output(of: "--read-only cluster list").contains("Running"))
    #expect(try await site.output(of: "--read-only get clusters").contains("Running"))
  }

  @Test func `no output replaces a file of the site`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    try await site.output(of: "engine --until-idle")
    let link = site.parent + "/link"
    try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: site.path)
    // The others come and go with an engine.
    let names = try FileManager.default.contentsOfDirectory(atPath: link + "/").filter {
      $0.contains(".") && ![".log", ".end", ".new", "-wal", "-shm"].contains(where: $0.hasSuffix)
    }
    #expect(names.contains("state.db") && names.contains("seal.key"))
    for name in names {
      for verb in [["site", "backup"], ["diagnose", "host1", "--bundle"]] {
        let run = try await site.easel(verb + ["\(link)/\(name)"])
        #expect(run.status == 3 && run.errors.contains("is a file of the site"), "\(verb) \(name)")
      }
    }
    for _ in 0..<2 { try await site.output(of: "diagnose host1 --bundle \(link)/support.tar.gz") }
  }

  @Test(arguments: [("mkfifo \"$1\"", "fifo"), ("ln -s /proc/self/fd/1 \"$1\"", "symbolic link")])
  func `no output replaces a pipe or a link to a stream`(script: String, type: String) async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let path = site.parent + "/special"
    _ = try Shell.sh(script, path)
    for verb in [["metrics", "--file"], ["image", "--output"]] {
      let run = try await site.easel(verb + [path])
      #expect(run.status == 1 && run.errors.contains("is not a regular file"), "\(verb)")
      #expect(try Shell.sh("LC_ALL=C stat -c %F \"$1\"", path).hasPrefix(type), "\(verb)")
    }
  }

  @Test func `a simulated site without downloads proposes a version that it has`() async throws {
    let site = try await TestSite.simulated(hosts: 2)
    try await site.output(of: "create cluster edge --workers 0 --version 1.33.4 --yes --wait")
    try await site.output(of: "site set --downloads forbid")
    #expect(try await site.output(of: "create cluster shop --workers 0 --dry-run").contains("v1.33."))
  }

  @Test func `no output replaces an input of the same command`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let file = site.parent + "/passphrase"
    try "a long passphrase".write(toFile: file, atomically: false, encoding: .utf8)
    let run = try await site.easel("site", "backup", "\(site.parent)/./passphrase", "--passphrase-file", file)
    #expect(run.status == 3 && run.errors.contains("also an input"))
    #expect(try String(contentsOfFile: file, encoding: .utf8) == "a long passphrase")
  }

  @Test func `an address that is shown without its token replaces no receiver`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let run = try await site.easel("site", "set", "--notify", "http://127.0.0.1:1/...")
    #expect(run.status == 2 && run.errors.contains("without its token"))
  }

  @Test(arguments: ["--backup-to", "--notify", "--heartbeat"])
  func `a missing folder or program is named each time that it is set`(option: String) async throws {
    let site = try await TestSite.simulated(hosts: 1)
    for _ in 1...2 {
      let run = try await site.easel("site", "set", option, site.parent + "/missing")
      #expect(run.status == 0 && run.errors.contains("/missing does not exist"))
    }
  }

  @Test func `a missing folder of the metrics file is named, and so is a program that cannot run`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let metrics = try await site.easel("site", "set", "--metrics-file", site.parent + "/missing/easel.prom")
    #expect(metrics.status == 0 && metrics.errors.contains("/missing does not exist"))
    try "#!/bin/sh\n".write(toFile: site.parent + "/notify", atomically: false, encoding: .utf8)
    let program = try await site.easel("site", "set", "--notify", site.parent + "/notify")
    #expect(program.status == 0 && program.errors.contains("/notify is not executable"))
    let good = try await site.easel("site", "set", "--notify", "/bin/true", "--metrics-file", site.parent + "/e.prom")
    #expect(good.status == 0 && !good.errors.contains("warning"))
  }

  @Test(arguments: ["--backup-key", "--backup-to", "--notify", "--heartbeat"])
  func `a recovery key that is given in the wrong place is not repeated`(option: String) async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let run = try await site.easel("site", "set", option, "7Q2M-X4TD-9HBK-C3VW-R8NE-5ZAG-J6PS-1YF0")
    #expect(run.status == 2 && run.errors.contains(option) && !run.errors.contains("X4TD"))
  }
}
