import EaselAgentProtocol
import EaselHosts
import EaselModel
import Glibc
import Testing

@testable import EaselAgent

@Suite(.timeLimit(.minutes(15))) struct StaticPodLogTests {
  let folder = TestFolder()
  private let old = "kube-system_etcd-one_" + String(repeating: "f", count: 32)
  private let new = "kube-system_etcd-one_" + String(repeating: "0", count: 32)

  /// Appends lines in the format of CRI, and sets the file's time.
  private func log(_ name: String, _ lines: [String], at seconds: Int = 100) throws {
    let path = folder("pods/\(name)")
    try Files.makeDirectories(Files.parent(of: path))
    let text = lines.map { "2026-01-01T00:00:00.123456789Z stderr F \($0)\n" }.joined()
    folder.write("pods/\(name)", (folder.read("pods/\(name)") ?? "") + text)
    utimes(path, [timeval(tv_sec: seconds, tv_usec: 0), timeval(tv_sec: seconds, tv_usec: 0)])
  }

  private func read(_ name: String = "etcd", after: String? = nil, lines: Int = 100) async throws -> LinesReply {
    var reply = try await HostLogs(searchPath: "\(folder.path):/bin", folder: folder.path + "/")
      .read(LogsRequest(unit: name, lines: lines, after: after))
    reply.lines = reply.lines.map { $0.replacing("2026-01-01T00:00:00Z ", with: "") }
    return reply
  }

  @Test func `the log of a crashed container has the end of the run before`() async throws {
    try log("\(old)/etcd/9.log", ["serving", "panic: damaged"])
    try log("\(old)/etcd/10.log", [])
    #expect(try await read().lines == ["serving", "panic: damaged", "-- etcd was restarted --"])
    #expect(try await read(lines: 2).lines == ["panic: damaged", "-- etcd was restarted --"])
  }

  @Test func `it is followed through rotation, restart and a new manifest, each line once`() async throws {
    try log("\(old)/etcd/0.log", ["one"])
    var page = try await read()
    try log("\(old)/etcd/0.log", ["two"])
    rename(folder("pods/\(old)/etcd/0.log"), folder("pods/\(old)/etcd/0.log.20260101-000000"))
    try log("\(old)/etcd/0.log", ["three"])
    try log("\(old)/etcd/1.log", ["four"])
    page = try await read(after: page.cursor)
    #expect(page.lines == ["two", "three", "-- etcd was restarted --", "four"])
    try log("\(new)/etcd/0.log", ["five"], at: 200)
    page = try await read(after: page.cursor)
    #expect(page.lines == ["-- etcd was restarted --", "five"])
    #expect(try await read(after: page.cursor).lines.isEmpty)
  }

  @Test func `every static pod is listed once, and no other pod`() async throws {
    folder.write("systemctl", "#!/bin/sh\nexit 0\n", mode: 0o755)
    try log("\(old)/etcd/3.log", ["old"])
    try log("\(new)/etcd/0.log", ["new"], at: 200)
    try log("\(new.replacing("etcd", with: "kube-vip"))/kube-vip/0.log", ["vip"])
    try log("kube-system_proxy_6ba7b810-9dad-11d1-80b4-00c04fd430c8/kube-proxy/0.log", ["proxy"])
    let units = try await HostUnits(searchPath: "\(folder.path):/bin", pods: folder("pods")).read().units
    #expect(units.count == 2 && units.first?.name == folder("pods/\(new)/etcd/0.log"))
    #expect(try await read("kube-vip").lines == ["vip"])
  }

  @Test func `a journal without entries is empty, and can be followed`() async throws {
    folder.write("journalctl", "#!/bin/sh\necho \"$@\" >\(folder("call"))\nexit 1\n", mode: 0o755)
    let page = try await read("kubelet")
    #expect(page.lines.isEmpty && page.cursor != nil)
    _ = try await read("kubelet", after: page.cursor)
    #expect(folder.read("call")?.contains("after-cursor") == false)
  }

  @Test func `an older agent is asked for the file of the container that wrote last`() async throws {
    folder.write(
      "older",
      #"""
      #!/bin/sh
      unit() { echo "{\"name\":\"/var/log/pods/$1/etcd/0.log\",\"title\":\"\",\"state\":\"container\",\"detail\":\"\"}"; }
      while read -r line; do
        case $line in
          *hello*) result='{"protocolVersion":1,"build":"0.1.0","architecture":"x86_64","bootID":"b","hostname":"h","clockMilliseconds":1}' ;;
          *units*) result="{\"units\":[$(unit new),$(unit old)]}" ;;
          *pods/new/*) result='{"firstLine":0,"lines":["2026-02 new"]}' ;;
          *pods/old/*) result='{"firstLine":0,"lines":["2026-01 old"]}' ;;
          *) result='{"firstLine":0,"lines":[]}' ;;
        esac
        id=${line#*'"id":'}
        echo "{\"jsonrpc\":\"2.0\",\"id\":${id%%,*},\"result\":$result}"
      done
      """#, mode: 0o755)
    let client = AgentClient(LocalTransport(host: "one", agent: folder("older"), state: nil))
    #expect(try await client.log(of: "etcd", after: nil, lines: 5).lines == ["2026-02 new"])
    let error = await #expect(throws: EaselError.self) { try await client.log(of: "etdc", after: nil, lines: 5) }
    #expect(error?.category == .notFound && error?.advice.contains("etcd") == true)
    await client.close()
  }

  @Test(arguments: 1...10 as ClosedRange<UInt64>) func `the text of a line is never changed`(seed: UInt64) {
    var random = Seeded(state: seed)
    let pieces = [" ", ".", "F", "stderr", "1", "é", "\u{301}", "Z"]
    for _ in 0..<50 {
      let text = (0..<Int.random(in: 0...9, using: &random)).compactMap { _ in pieces.randomElement(using: &random) }
        .joined()
      #expect(
        StaticPodLogs.readable("2026-01-01T10:00:00.5+01:00 stdout P " + text) == "2026-01-01T10:00:00+01:00 " + text)
      #expect(StaticPodLogs.readable("a b c " + text) == "a b c " + text)
    }
  }
}
