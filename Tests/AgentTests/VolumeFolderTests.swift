import EaselAgentProtocol
import Glibc
import Testing

@testable import EaselAgent

/// The exchange of a volume's content for a restored one.
@Suite struct VolumeFolderTests {
  private let folder = TestFolder()

  private func prepare(_ files: [String: String]) throws -> VolumeFolder {
    for (name, text) in files {
      try Files.makeDirectories(Files.parent(of: folder(name)))
      folder.write(name, text)
    }
    return try VolumeFolder(folder("db"))
  }

  /// Each is what a power cut leaves at some point of an exchange.
  @Test(arguments: [
    ["db/a": "old", "db/.b": "old", "db.easel/new/a": "new", "db.easel/new/c": "new"],
    ["db.easel/replaced-1/a": "old", "db/.b": "old", "db.easel/new/a": "new", "db.easel/new/c": "new"],
    ["db.easel/replaced-1/a": "old", "db.easel/replaced-1/.b": "old", "db/a": "new", "db.easel/moving/c": "new"],
  ])
  func `an interrupted exchange continues, and keeps what it replaces`(files: [String: String]) async throws {
    let volume = try prepare(files)
    for _ in 1...2 {
      #expect(try await volume.exchange(stamp: "1") == folder("db.easel/replaced-1"))
      #expect(["a", ".b", "c"].map { folder.read("db/\($0)") } == ["new", nil, "new"])
      #expect(["a", ".b", "c"].map { folder.read("db.easel/replaced-1/\($0)") } == ["old", "old", nil])
      #expect(try !volume.needsExchange(stamp: "1"))
    }
  }

  @Test func `restored data that has vanished is no success`() throws {
    let volume = try prepare(["db/a": "old", "db.easel/restored": "1"])
    #expect(throws: StepFailure.self) { try volume.needsExchange(stamp: "2") }
  }

  @Test func `a volume is unchanged only if the search for later writes has ended without one`() async throws {
    let volume = try prepare(["db/a": "old"])
    #expect(try await volume.report(changedAfter: "4000000000.0").hasChanged == false)
    #expect(try await volume.report(changedAfter: "1.0").hasChanged == true)
    #expect(try await volume.report(changedAfter: "no time").hasChanged == true)
  }

  @Test func `a link to a folder of the system is not covered`() {
    symlink("/etc", folder("db"))
    #expect(throws: StepFailure.self) { try VolumeFolder(folder("db")) }
  }
}
