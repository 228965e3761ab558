import EaselModel
import Testing

@testable import EaselRuntime

/// What stands between restic on a node and a target, and what is read of restic's output.
@Suite struct ResticRelayTests {
  private static let repository = "/mnt/t/site/edge"

  private func filter(writes: Bool = true) throws -> SFTPFilter {
    var filter = SFTPFilter(folder: "/mnt/t", repository: Self.repository, writes: writes, reserve: .init())
    let extensions = ["statvfs@openssh.com", "2", "fsync@openssh.com", "1"]
    _ = try filter.requests(packet(1, 3))
    _ = try filter.replies(packet(2, 3, extensions))
    _ = try filter.requests(packet(17, 1, [Self.repository]))
    return filter
  }

  private func packet(_ type: UInt8, _ id: UInt32, _ texts: [String] = [], _ numbers: [UInt32] = []) -> [UInt8] {
    let fields = texts.flatMap { SFTPFields.string(Array($0.utf8)) } + numbers.flatMap(SFTPFields.number)
    return SFTPFields.string([type] + SFTPFields.number(id) + fields)
  }

  private func has(_ bytes: [UInt8], _ text: String) -> Bool { bytes.contains(Array(text.utf8)) }

  @Test(arguments: ["/etc/shadow", "/mnt/t/site/edge2/config", "/mnt/t/site/edge/../other", "config", "/mnt/t/copy"])
  func `no request names a path outside the repository`(path: String) throws {
    let inside = Self.repository + "/config"
    let requests =
      [7, 11, 13, 15, 17].map { packet($0, 2, [path]) }
      + [
        packet(3, 2, [path], [1, 0]), packet(14, 2, [path], [0]), packet(18, 2, [inside, path]),
        packet(200, 2, ["posix-rename@openssh.com", path, inside]), packet(20, 2, [inside, path]),
        packet(200, 2, ["hardlink@openssh.com", path, inside]),
      ]
    for request in requests {
      var filter = try filter()
      #expect(throws: EaselError.self) { try filter.requests(request) }
    }
  }

  @Test func `a restore can read, and cannot change`() throws {
    var filter = try filter(writes: false)
    let read = packet(3, 2, [Self.repository + "/config"], [1, 0])
    #expect(try filter.requests(read) == read)
    #expect(throws: EaselError.self) { try filter.requests(packet(13, 3, [Self.repository + "/config"])) }
  }

  @Test func `data needs room, and is flushed before it is closed`() throws {
    var filter = try filter()
    #expect(has(try filter.requests(packet(3, 2, [Self.repository + "/data/ab/cd"], [26, 0])), "statvfs"))
    func space(freeMiB: UInt32) -> [UInt8] {
      packet(201, 0xffff_fff1, [], [0, 1 << 20, 0, 1 << 20, 0, 9999, 0, 0, 0, freeMiB])
    }
    let handle = packet(102, 2, ["h"])
    #expect(try filter.replies(space(freeMiB: 200) + handle) == handle)
    #expect(has(try filter.requests(packet(4, 3, ["h"])), "fsync"))
    #expect(#expect(throws: EaselError.self) { try filter.replies(space(freeMiB: 190)) }?.code == "DiskFull")
    #expect(throws: EaselError.self) { try filter.replies(packet(101, 0xffff_fff2, [], [4])) }
  }

  @Test func `the pieces in which a stream arrives make no difference, and damage never crashes`() throws {
    let stream = (2...9).flatMap {
      packet(3, $0, [Self.repository + "/data/\($0)"], [26, 0]) + packet(6, $0 + 10, ["h", "data"])
    }
    var whole = try filter()
    let expected = try whole.requests(stream)
    for size in 1...40 {
      var filter = try filter()
      let pieces = stride(from: 0, to: stream.count, by: size).map { Array(stream[$0...].prefix(size)) }
      #expect(try pieces.flatMap { try filter.requests($0) } == expected)
    }
    for index in stream.indices {
      var (damaged, filter) = (stream, try filter())
      damaged[index] ^= 0x2e
      #expect(!has((try? filter.requests(damaged)) ?? [], "/mnt/t/site/edg" + "K"))
    }
  }

  @Test func `a target that keeps failing is noticed before restic gives up`() {
    var output = ResticOutput()
    output.add(
      Array(
        "{\"message_type\":\"status\",\"bytes_done\":7}\nSave(<data/ab>) returned error, retrying after 552.3ms: EOF\n"
          .utf8))
    #expect(output.bytesDone == 7 && output.persistentError == nil)
    output.add(Array("Save(<data/ab>) returned error, retrying after 13.5s: no space left\n".utf8))
    #expect(output.persistentError == "no space left")
    output.add(Array("{\"message_type\":\"exit_error\",\"message\":\"Fatal: wrong password\\nmore\"}\n".utf8))
    #expect(output.failure == "wrong password" && output.lockHolder == nil)
  }

  @Test(arguments: ["locked", "locked exclusively"]) func `a refused run names the host of the lock`(words: String) {
    var output = ResticOutput()
    let message = "repository is already \(words) by PID 15792 on n3.shop by root (UID 0, GID 0)"
    output.add(Array("{\"message_type\":\"exit_error\",\"message\":\"\(message)\"}\n".utf8))
    #expect(output.lockHolder == "n3.shop")
  }
}
