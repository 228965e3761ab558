import FoundationEssentials
import Testing

/// The file of `easel doctor --report` may be published.
@Suite struct ExperienceReportTests {
  private func report(of site: TestSite) async throws -> String {
    let file = site.path + "-report.json"
    defer { try? FileManager.default.removeItem(atPath: file) }
    let run = try await site.easel("doctor", "--report", file)
    #expect(run.errors.contains("wrote \(file)"))
    return try String(contentsOfFile: file, encoding: .utf8)
  }

  @Test func `it tells what has run, and has no name, address or secret of the site`() async throws {
    let site = try TestSite()
    try await site.easel("site", "init", "--name", "zebra-site", "--simulated", "4")
    try await site.easel("site", "set", "--notify", "https://zebra.example.com/hook/zebra-token")
    let created = try await site.easel(
      "create", "cluster", "zebra", "--control-plane", "1", "--workers", "2", "--yes", "--wait")
    try #require(created.status == 0, "\(created.errors)")
    try await site.easel("set", "cluster", "zebra", "--label", "owner=zebra")
    try await site.easel("host", "power-off", "host2", "--yes", "--wait")
    try await site.easel("diagnose", "zebra")

    let text = try await report(of: site)
    let report = try JSON(text)
    #expect(report["hosts"]?.array.count == 4 && report["isSimulated"] == .bool(true))
    #expect(report["clusters"]?.array.first?["findings"]?.array.contains(.string("HostDown")) == true)
    #expect(report["operations"]?.array.first?["phase"] == .string("Succeeded"))
    #expect(!text.contains("zebra") && !text.contains("host2") && !text.contains(site.path))
    #expect(text.firstMatch(of: /"[^"]*\b\d+\.\d+\.\d+\.\d+\b[^"]*"/).map { String($0.0) } == nil)
    #expect(text.firstMatch(of: /[0-9a-f]{2}(:[0-9a-f]{2}){5}|[0-9a-f]{32}|[0-9a-f]{8}-[0-9a-f]{4}-/) == nil)
  }

  @Test func `it takes the place of no link or device, such as that of standard output`() async throws {
    let site = try TestSite()
    let link = site.parent + "/link"
    try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: "target")
    #expect(try await site.easel("doctor", "--report", link).errors.contains("is not a regular file"))
    #expect(try FileManager.default.destinationOfSymbolicLink(atPath: link) == "target")
  }

  @Test func `it is also written where there is no site`() async throws {
    let report = try JSON(try await report(of: TestSite()))
    #expect(report["hosts"]?.array.isEmpty == true && report["checks"]?.array.isEmpty == false)
    #expect(report["machine"]?["kernel"] != nil)
  }
}
