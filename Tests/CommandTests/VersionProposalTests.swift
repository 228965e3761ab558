import EaselModel
import EaselProcess
import FoundationEssentials
import TestServers
import Testing

/// The command line and the create wizard propose the same Kubernetes version.
@Suite(.timeLimit(.minutes(5))) struct VersionProposalTests {
  @Test(arguments: [("v1.20-v1.36", "v1.34.2"), ("v1.30-v1.32", "v1.32.8"), ("v1.35", "v1.35.1")])
  func `both propose the newest version that the profile allows`(range: String, expected: String) async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let profile = """
      apiVersion: easel.internal/v1
      kind: Profile
      metadata: {name: ranged}
      spec:
        version: 1.0.0
        layers: [{name: kubernetes, kind: kubernetes, version: \(range)}]
      """
    let folder = site.path + "-profile"
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
    try Data(profile.utf8).write(to: URL(filePath: folder + "/profile.yaml"))
    let applied = try await site.easel("apply", "-f", folder, "--yes")
    try #require(applied.status == 0, "\(applied.errors)")
    let plan = try await site.easel("create", "cluster", "edge", "--profile", "ranged", "--dry-run")
    #expect(firstVersion(in: plan) == expected, "\(plan)")
    let asAddOn = try await site.easel("create", "cluster", "edge", "--addon-profile", "ranged", "--dry-run")
    #expect(firstVersion(in: asAddOn) == expected, "\(asAddOn)")
    let wizard = try await site.easel(["--plain"], input: "create cluster\nnext\n2\n3\nagain\n")
    #expect(wizard.output.contains("Profile: ranged"), "\(wizard.output)")
    #expect(proposal(of: wizard) == expected, "\(wizard.output)")
  }

  @Test func `without content both ask upstream for the default minor`() async throws {
    let upstream = try TestServer { request in
      let minor = request.path.split(separator: ".").dropLast().last ?? ""
      return TestServer.Answer(body: Array("v1.\(minor).7".utf8))
    }
    let site = try TestSite()
    try await site.easel("site", "init")
    try FileManager.default.createDirectory(atPath: site.path + "/easel", withIntermediateDirectories: true)
    try Data("mirrors: {dl.k8s.io: ['\(upstream.address)']}".utf8).write(
      to: URL(filePath: site.path + "/easel/sources.yaml"))
    func run(_ arguments: [String], input: String = "") async throws -> Run {
      var launch = ChildProcess.Launch([TestSite.program, "--state", site.path] + arguments)
      launch.environment = ["XDG_CONFIG_HOME": site.path, "HOME": site.path]
      (launch.input, launch.output, launch.errors) = (.pipe, .pipe, .pipe)
      let child = try ChildProcess(launch)
      if !input.isEmpty { try await child.input?.write(Array(input.utf8)) }
      child.input?.close()
      return try await TestSite.end(of: child)
    }
    let expected = "v1.\(VersionTable.current.defaultMinor).7"
    _ = try await run(["--plain"], input: "create cluster\nnext\n")
    #expect(upstream.requests.isEmpty, "opening the wizard sends no request")
    let wizard = try await run(["--plain"], input: "create cluster\nnext\nnext\nagain\n")
    #expect(proposal(of: wizard) == expected, "\(wizard.output)")
    let objects = try await run(["generate", "cluster", "edge", "--environment", "aws", "--set", "region=eu-north-1"])
    #expect(objects.output.contains("  version: \(expected)\n"), "\(objects)")
  }

  @Test func `content that is too old for Cluster API is not proposed for it`() async throws {
    let site = try TestSite()
    let folder = site.path + "-content"
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    let index = """
      {"version": 1, "items": [{"path": "kubelet", "sha256": "\(String(repeating: "a", count: 64))", "size": 1,
        "role": "binary", "name": "kubelet", "version": "v1.31.4", "arch": "amd64", "images": []}]}
      """
    try Data(index.utf8).write(to: URL(filePath: folder + "/content.json"))
    func run(_ line: String) async throws -> Run { try await site.easel(line.split(separator: " ").map(String.init)) }
    try #require(try await site.easel("site", "init", "--content", folder).status == 0)
    for line in ["site set --downloads forbid", "account add trial --environment dev"] {
      try #require(try await run(line).status == 0, "\(line)")
    }
    for line in ["create cluster cloud --environment dev", "management init lab --host n1 --environment dev"] {
      let refused = try await run(line + " --dry-run")
      #expect(
        refused.status == 3 && refused.errors.contains("v1.36") && !refused.errors.contains("v1.31"), "\(refused)")
    }
  }

  private func firstVersion(in run: Run) -> String? { run.output.firstMatch(of: /v1\.\d+\.\d+/).map { String($0.0) } }

  private func proposal(of wizard: Run) -> String? {
    wizard.output.matches(of: /3\. Kubernetes: (\S+)/).last.map { String($0.1) }
  }
}
