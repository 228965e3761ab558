import EaselModel
import EaselSimulation
import FoundationEssentials
import Glibc
import Testing

/// Real copies of a simulated site. The lab has the targets on other machines.
@Suite struct SiteCopyTests {
  private let site: TestSite
  private let folder: String

  init() async throws {
    site = try await TestSite.simulated(hosts: 1)
    folder = "\(site.parent)/it's a copy"
    mkdir(folder, 0o700)
  }

  private func files() throws -> [String] { try FileManager.default.contentsOfDirectory(atPath: folder).sorted() }

  /// Runs a command, and waits for the engine that it starts.
  @discardableResult
  private func run(_ words: String...) async throws -> (output: String, condition: String) {
    let run = try await site.easel(words)
    try #require(run.status == 0, "\(run.errors)")
    try await site.eventually("the end of the engine") { site.enginePIDs().isEmpty }
    let condition = try JSON(await site.output(of: "site show -o json"))["status.conditions"]?.array.first
    return (run.output, "\(condition?["status"]?.string ?? "") \(condition?["message"]?.string ?? "")")
  }

  @Test func aRecoveryKeyThatCannotBeShownIsNotUsed() async throws {
    let line = "\"$0\" --state \"$1\" site set --backup-to \"$2\" >/dev/full"
    #expect(try Shell.run(["sh", "-c", line, TestSite.program, site.path, folder]).status != 0)
    #expect(try await !site.output(of: "site show -o json").contains("backupKey"))
  }

  @Test func aTargetInTheStateDirectoryGetsAWarning() async throws {
    for (suffix, isInside) in [("", true), ("/", true), ("/copies", true), ("-copies", false)] {
      let set = try await site.easel("site", "set", "--backup-to", site.path + suffix)
      #expect(set.status == 0 && set.errors.contains("lost with the site") == isInside, "\(suffix): \(set.errors)")
    }
  }

  @Test func aShorterHistorySaysThatItDeletesBackups() async throws {
    #expect(try await site.output(of: "site set --keep-days 7").contains("deletes older backups"))
    #expect(try await !site.output(of: "site set --keep-days 30").contains("backups"))
  }

  @Test func eachBackupIsCopiedAndOnlyTheRecoveryKeyRestoresIt() async throws {
    try await run("create", "cluster", "edge", "--yes", "--wait")
    let (output, condition) = try await run(
      "site", "set", "--backup-to", "\(site.parent)/missing", "--backup-to", folder)
    let key = String(try #require(output.firstMatch(of: /recovery key is: (\S+)/)).1)
    #expect(condition.hasPrefix("False") && condition.contains("No such file") && condition.contains("own disk"))
    for _ in 0..<3 { try await run("backup", "cluster", "edge", "--wait") }
    #expect(try (3...4).contains(files().count))
    #expect(try Shell.run(["grep", "-rqF", key, site.parent]).status == 1)
    let restored = try TestSite()
    for (typed, status) in [
      ("X" + key, Int32(3)),
      ("\u{feff}" + key.lowercased().replacing("-", with: " ").replacing("0", with: "o") + "\r\n", 0),
    ] {
      try Data(typed.utf8).write(to: URL(filePath: "\(restored.parent)/key"))
      #expect(
        try await restored.easel(
          "site", "restore", "\(folder)/\(files().last ?? "")", "--passphrase-file", "\(restored.parent)/key"
        ).status == status)
    }
    #expect(try await restored.items(of: "backups").count == 3)
  }

  @Test(.enabled(if: geteuid() == 0))
  func aStickThatIsFullOrPulledKeepsItsCopies() async throws {
    let (label, image) = ("easel \(getpid())", "\(site.parent)/stick")
    let device = try Shell.sh(
      #"truncate -s 100M "$1" && mkfs.ext4 -qL "$2" "$1" && losetup --show -f "$1""#, image, label
    ).trimmed
    var isAttached = true
    defer { if isAttached { _ = try? Shell.sh(#"umount "$1"; losetup -d "$1""#, device) } }
    #expect(try await run("site", "set", "--backup-to", "stick:\(label)").condition.hasPrefix("True"))
    _ = try Shell.sh(#"! findmnt "$1" && mount "$1" "$2""#, device, folder)
    #expect(
      try await run("site", "set", "--backup-to", "stick:\(label)", "--backup-to", folder).condition.hasPrefix("True"))
    _ = try Shell.sh(#"fallocate -l 60M "$1/filler""#, folder)
    let before = try files()
    #expect(try await run("site", "set", "--repair", "all").condition.contains("is full"))
    #expect(try files() == before && before.count { $0.hasSuffix(".backup") } == 2)
    // A mount namespace that another test has created meanwhile would keep the device.
    _ = try Shell.sh(#"e2label "$1" pulled && umount "$1" && losetup -d "$1""#, device)
    isAttached = false
    let condition = try await run("site", "set", "--repair", "off").condition
    #expect(
      condition.contains("no stick with the label") && condition.contains("is not mounted")
        && condition.contains("last good copy is of"), "\(condition)")
    #expect(try files() == [])
  }

  @Test func pruningKeepsItsRuleAndOtherFiles() throws {
    let retention = CopyRetention(of: Site(metadata: Metadata(name: "a/b c", uid: "one", createdAt: .zero)))
    var (random, time) = (RandomSource(seed: 1), Timestamp.zero)
    let others = [
      "notes.txt", retention.name(at: time) + ".keep",
      CopyRetention(of: Site(metadata: Metadata(name: "a/b c", uid: "two", createdAt: .zero))).name(at: time),
    ]
    var (names, made) = (others, [Timestamp]())
    for _ in 0..<200 {
      time = time.adding(seconds: Double(1 + random.below([3600, 200_000, 9_000_000][random.below(3)])))
      made.append(time)
      names =
        names.filter { [gone = retention.outdated(among: names, after: retention.name(at: time))] in !gone.contains($0)
        } + [retention.name(at: time)]
      func newest(per digits: Int, _ count: Int) -> [Timestamp] {
        Dictionary(grouping: made) { "\($0)".prefix(digits) }.values.compactMap(\.last).sorted().suffix(count)
      }
      #expect(Set(names) == Set(others + (made.suffix(3) + newest(per: 10, 7) + newest(per: 7, 6)).map(retention.name)))
    }
    #expect(retention.outdated(among: names, after: retention.name(at: .zero)) == [])
  }

  @Test func aMalformedTargetIsRefused() {
    for text in [
      "backups", "stick:", "ssh://host", "ssh://-oProxyCommand=x/a", "ssh://u:secret@host/a", "ssh://host:0/a",
      "rclone::s3,key=x:a", "rclone:--x:a", "/a\nb",
    ] { #expect(BackupTarget(text) == nil) }
  }

  @Test func copiesFromTheFutureUseUpNoPlaces() {
    let retention = CopyRetention(of: Site(metadata: Metadata(name: "lyon", uid: "one", createdAt: .zero)))
    func name(day: Int) -> String { retention.name(at: Timestamp.zero.adding(seconds: Double(day) * 86_400)) }
    let (real, misdated) = ((100...105).map(name), (1...7).map { name(day: 4000 + 31 * $0) })
    #expect(Set(retention.outdated(among: real + misdated, after: name(day: 106))).isDisjoint(with: real))
  }
}
