import EaselModel
import EaselSiteAPI
import FoundationEssentials
import Testing

/// Walks all verbs of the command line against `easel serve`, on a simulated site. Tests/Fixtures/verbs.txt has a command for each.
@Suite struct VerbTests {
  private func lines() throws -> [[String]] {
    try Fixtures.lines("verbs.txt").filter { !$0.hasPrefix("#") }.map { $0.split(separator: " ").map(String.init) }
  }

  /// What users decide: the generations of the objects that they define, and the site's files.
  private func settings(of site: TestSite) throws -> [String] {
    let objects = try site.client(.inProcess, as: .viewer).snapshot().objects
    let kinds: [Kind] = [.site, .cluster, .host, .profile, .account, .management, .membership]
    let files = try Shell.sh(
      "cd \"$1\"; find . '(' -name '*.json' -o -name '*.yaml' ')' ! -name 'engine*' ! -path './logs/*' ! -path './gateway/*' -exec cksum {} + | sort",
      site.path)
    return kinds.flatMap(objects.objects).map { "\($0.name) \($0.metadata.generation)" }.sorted() + [files]
  }

  @Test func `every verb in the reference has a command`() throws {
    let reference = try String(contentsOfFile: Fixtures.checkout + "/docs/reference/cli.md", encoding: .utf8)
    let verbs = reference.split(separator: "\n").filter { $0.hasPrefix("usage: easel ") && !$0.contains(" VERB") }.map {
      $0.split(separator: " ").dropFirst(2).prefix { $0.first?.isLowercase == true }.map(String.init)
    }
    let commands = try lines().map { $0.dropFirst(2) }
    #expect(verbs.count > 80 && verbs.filter { verb in !commands.contains { $0.starts(with: verb) } } == [])
  }

  @Test func `each verb is refused below its role, and whatever changes the site is audited`() async throws {
    let site = try await TestSite.simulated(hosts: 9)
    for line in try lines() {
      let (role, effect) = (try #require(UserRole(rawValue: line[0])), line[1])
      let backup = try site.client(.inProcess, as: .viewer).snapshot().objects[Backup.self].map(\.name).max() ?? ""
      let arguments = line.dropFirst(2).map {
        $0.replacing("$TMP", with: site.parent).replacing("$ROOT", with: Fixtures.checkout).replacing(
          "$BACKUP", with: backup)
      }
      let before = try settings(of: site)
      if let lower = UserRole.allCases.last(where: { $0 < role }) {
        let count = try site.auditRecords(by: lower).count
        let run = try await site.easel(arguments, as: lower)
        #expect(
          run.status == 3 && run.errors.contains("needs the role \(role.rawValue)"), "\(line) as \(lower): \(run)")
        #expect(try site.auditRecords(by: lower).dropFirst(count).map(\.verb) == ["refuse"], "\(line)")
        #expect(try settings(of: site) == before, "\(line)")
      }
      let count = try site.auditRecords(by: role).count
      let run = try await site.easel(arguments, as: role)
      #expect((run.status == 0) == (effect != "fails") && !run.errors.contains("needs the role"), "\(line): \(run)")
      #expect((try site.auditRecords(by: role).count > count) == (effect == "changes"), "\(line)")
      if effect != "changes" { #expect(try settings(of: site) == before, "\(line)") }
    }
  }
}
