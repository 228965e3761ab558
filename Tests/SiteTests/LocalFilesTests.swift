import FoundationEssentials
import Glibc
import Testing

@testable import EaselCLI

struct LocalFilesTests {
  @Test func `credentials are read only from regular files of a plausible size`() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "easel-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: false)
    defer { try? FileManager.default.removeItem(at: folder) }
    try Data("[default]\n".utf8).write(to: folder.appending(path: "small"))
    try Data(repeating: 65, count: 2 << 20).write(to: folder.appending(path: "large"))
    try #require(mkfifo(folder.path + "/pipe", 0o600) == 0)
    let service = LocalFiles()
    #expect(service.readCredentials(at: folder.path + "/small") == "[default]\n")
    for name in ["large", "pipe", "missing", "."] {
      #expect(service.readCredentials(at: "\(folder.path)/\(name)") == nil, "\(name)")
    }
  }
}
