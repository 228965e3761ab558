import EaselHostPlan
import EaselModel
import FoundationEssentials
import Synchronization
import Testing
import TestServers

@testable import EaselContent

/// One file on its way, with everything that a network and a disk can do to it.
@Suite struct TransferTests {
  private static let content = Upstream.bytes("a file", 100_000)
  private let server: TestServer
  private let folder = TestFolder()

  init() throws { server = try TestServer { _ in TestServer.Answer(body: Self.content) } }

  private var file: PartialFile { PartialFile(path: folder.path + "/file") }

  private func part(_ addresses: [String]? = nil, size: Int64? = 100_000, reader: ResumingReader = .none) -> FilePart {
    let http = HTTPClient(limits: HTTPClient.Limits(connectSeconds: 5, stallSeconds: 1))
    return .stream(
      FilePart.Stream(
        name: "a file", sources: addresses ?? [server.address + "/file"], sha256: SHA256.hex(Self.content), size: size
      ) { addresses, offset, sink in
        try reader.read("a file", from: addresses, offset: offset, size: size, sink: sink) { address, offset, sink in
          let response = try http.send(HTTPClient.Request(url: address, offset: offset), sink: sink)
          guard response.isSuccess || response.status == 416 else { throw HTTPFailure(url: address, response) }
        }
      })
  }

  private func isComplete() -> Bool { FileManager.default.contents(atPath: file.path) == Data(Self.content) }

  @Test func `a connection that is cut again and again is taken up where it ended`() throws {
    server.spoil("/file", .cut(after: 10_000), .cut(after: 0), .cut(after: 1), .status(503), .cut(after: 20_000))
    _ = try file.complete([part()], Progress())
    #expect(isComplete())
    #expect(server.requests.map(\.start) == [nil, 10_000, 10_000, 10_001, 10_001, 30_001])
  }

  @Test(arguments: [0, 1, 4096, 99_999, 100_000, 100_001])
  func `a transfer that was killed anywhere goes on, and what is damaged is fetched again`(length: Int) throws {
    let longer = Self.content + [0]
    try Data(longer.prefix(length)).write(to: URL(filePath: file.path))
    let (digest, size) = try file.complete([part()], Progress())
    #expect(isComplete())
    #expect(digest == SHA256.hex(Self.content) && size == 100_000)
    #expect(server.requests.count == (length < 100_000 ? 1 : 0))
    // A crash may leave a length whose blocks were never written.
    try Data([UInt8](repeating: 0, count: length)).write(to: URL(filePath: file.path))
    _ = try file.complete([part()], Progress())
    #expect(isComplete())
  }

  @Test func `without a known length a complete file is recognised as one`() throws {
    try Data(Self.content).write(to: URL(filePath: file.path))
    _ = try file.complete([part(size: nil)], Progress())
    #expect(server.requests.map(\.start) == [100_000])
    #expect(isComplete())
  }

  @Test func `a server that knows no ranges sends it all again and loses nothing`() throws {
    server.spoil("/file", .cut(after: 60_000), .ignoresRange)
    _ = try file.complete([part()], Progress())
    #expect(isComplete())
  }

  @Test func `wrong bytes are refused with the name of the file and of its source`() throws {
    server.spoil("/file", .wrongByte)
    let error = #expect(throws: EaselError.self) { try file.complete([part()], Progress()) }
    #expect(error?.code == "ContentDigest")
    #expect(error?.message.contains("a file from \(server.address)/file") == true)
    _ = try file.complete([part()], Progress())
    #expect(isComplete())
  }

  @Test func `a second mirror helps when the first one lies, fails or has nothing`() throws {
    for fault in [TestServer.Fault.wrongByte, .status(404), .status(500), .cut(after: 500)] {
      server.spoil("/one", fault)
      try? FileManager.default.removeItem(atPath: file.path)
      _ = try file.complete([part([server.address + "/one", server.address + "/two"])], Progress())
      #expect(isComplete(), "\(fault)")
    }
  }

  @Test func `a server that is busy is asked again after the time that it names`() throws {
    let pauses = Shared()
    var reader = ResumingReader.none
    reader.wait = { seconds in pauses.values.withLock { $0.append(seconds) } }
    server.spoil("/file", .status(429, headers: ["Retry-After: 7"]), .status(503))
    _ = try file.complete([part(reader: reader)], Progress())
    let waited = pauses.values.withLock { $0 }
    #expect(waited.count == 2 && (7...8).contains(waited[0]) && (1...2).contains(waited[1]))
  }

  @Test func `what does not pass is not tried again, and what does pass is not tried for ever`() throws {
    server.spoil("/file", .status(403))
    let refused = #expect(throws: EaselError.self) { try file.complete([part()], Progress()) }
    #expect(refused?.message.contains("403") == true)
    #expect(server.requests.count == 1)
    server.forgetRequests()
    for _ in 0..<20 { server.spoil("/file", .status(502)) }
    let failed = #expect(throws: EaselError.self) { try file.complete([part()], Progress()) }
    #expect(failed?.code == "DownloadFailed")
    #expect(server.requests.count == 6)
  }

  @Test func `a full disk is called one`() throws {
    let error = #expect(throws: EaselError.self) { try PartialFile(path: "/dev/full").complete([part()], Progress()) }
    #expect(error?.code == "ContentDiskFull")
  }

  @Test func `a server that says nothing is given up on`() throws {
    server.spoil("/file", .silence)
    _ = try file.complete([part()], Progress())
    #expect(isComplete())
  }

  private final class Shared: Sendable { let values = Mutex<[Double]>([]) }
}

extension ResumingReader {
  /// Does not wait.
  static var none: ResumingReader { ResumingReader(wait: { _ in }) }
}
