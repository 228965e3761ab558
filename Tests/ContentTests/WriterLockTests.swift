import EaselModel
import FoundationEssentials
import Glibc
import TestServers
import Testing

@testable import EaselContent

@Suite struct WriterLockTests {
  private let folder = TestFolder()

  @Test func `a second writer is refused while the first one lives`() throws {
    let first = try ContentWriter(path: folder.path)
    let error = #expect(throws: EaselError.self) { try ContentWriter(path: first.path) }
    #expect(error?.message == "another easel is writing to \(first.path)")
  }

  @Test func `a writer that fails to open leaves no lock`() throws {
    try Data("{".utf8).write(to: URL(filePath: folder.path + "/content.json"))
    #expect(throws: EaselError.self) { try ContentWriter(path: folder.path) }
    unlink(folder.path + "/content.json")
    #expect(throws: Never.self) { try ContentWriter(path: folder.path) }
  }

  /// A child process has a copy of every descriptor until its exec.
  @Test func `the lock ends with its writer, although its descriptor was copied`() throws {
    var writer: ContentWriter? = try ContentWriter(path: folder.path)
    let locked = try #require(writer?.path) + "/partial"
    let descriptor = try #require(
      try FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").first {
        (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/fd/\($0)")) == locked
      }.flatMap { Int32($0) })
    let copy = fcntl(descriptor, F_DUPFD_CLOEXEC, 3)
    try #require(copy >= 0)
    defer { close(copy) }
    writer = nil
    #expect(throws: Never.self) { try ContentWriter(path: folder.path) }
  }
}
