import CSys
import Glibc

/// A console on a site behind a simulated slow link, and local starts beside those of another build.
enum RemoteBench {
  private static let size = TerminalProcess.Size(columns: 80, rows: 24)
  private static let idleSeconds = 60.0
  private static let easel = "bin/easel"

  static func run() throws -> Report {
    var report = Report("Site API: bin/easel with 1000 simulated clusters and 10000 hosts")
    try withTemporaryFolder { folder in
      let (small, large) = (folder + "/small", folder + "/large")
      try runProgram([easel, "--state", small, "site", "init", "--simulated", "6"], output: "/dev/null")
      try runProgram(
        [easel, "--state", large, "site", "load", "--simulated", "--clusters", "1000", "--machines", "10"],
        output: "/dev/null")
      try runProgram(
        [easel, "--state", small, "create", "cluster", "edge", "--version", "v1.34.2", "--yes", "--wait"],
        output: "/dev/null")
      if let other = getenv("EASEL_BASELINE").map({ String(cString: $0) }) {
        report.header("local, median of 41 pairs", ["easel", "baseline", "ratio"])
        for (name, state) in [("6 hosts", small), ("10000 hosts", large)] {
          try compare("first paint, \(name)", with: other, &report) { program in
            let console = try TerminalProcess([program, "--state", state], size: size, home: folder)
            defer { console.end() }
            return try console.waitForFirstPaint()
          }
          try compare("get clusters, \(name)", with: other, &report) { program in
            let start = monotonicSeconds()
            try runProgram([program, "--state", state, "get", "clusters"], output: "/dev/null")
            return monotonicSeconds() - start
          }
        }
      }
      try overSlowLink(large, folder, &report)
    }
    return report
  }

  private static func compare(
    _ what: String, with other: String, _ report: inout Report, _ time: (String) throws -> Double
  ) throws {
    // The order alternates, since each run leaves an engine that is about to end.
    let pairs = try (0..<41).map { round in
      let times = try (round % 2 == 0 ? [easel, other] : [other, easel]).map(time)
      return round % 2 == 0 ? (times[0], times[1]) : (times[1], times[0])
    }
    let (own, baseline) = (median(pairs.map(\.0)), median(pairs.map(\.1)))
    report.row(what, [seconds(own), seconds(baseline), short(own / baseline)])
  }

  private static func overSlowLink(_ state: String, _ folder: String, _ report: inout Report) throws {
    let script = "#!/bin/sh\nexec /proc/\(getpid())/exe --slow-link \(folder) \(easel) --state \(state) serve\n"
    let file = open(folder + "/ssh", O_CREAT | O_WRONLY | O_CLOEXEC, 0o700)
    _ = write(file, script, script.utf8.count)
    close(file)
    func traffic() throws -> [Double] { try ["up", "down"].map { Double(try readFile("\(folder)/\($0)").utf8.count) } }
    let console = try TerminalProcess(
      ["env", "PATH=\(folder):/usr/bin:/bin", easel, "--site", "ssh://site"], size: size, home: folder)
    defer { console.end() }
    try console.wait(for: "Reading the hosts")
    let painted = try traffic()
    console.drain(quietMilliseconds: 5000, atMost: 30)
    console.press("3")
    console.drain(quietMilliseconds: 2000, atMost: 10)
    let loaded = try traffic()
    let moves = try ConsoleMeasures.keys(console, [String](repeating: "j", count: ConsoleMeasures.presses))
    let moved = try traffic()
    _ = console.watch(seconds: idleSeconds)
    let idle = zip(try traffic(), moved).map { ($0 - $1) / idleSeconds }
    report.header("simulated link, round trip 200 ms, uncompressed", ["target", "easel"])
    report.row("received until the clusters are painted", ["1 MiB", mebibytes(Int64(painted[1]))])
    report.row("first snapshot", ["-", mebibytes(Int64(loaded[1]))])
    report.row("key to first byte, median of \(ConsoleMeasures.presses)", ["1 ms", seconds(median(moves.times))])
    report.row("key to first byte, slowest", ["200 ms", seconds(moves.times.max() ?? 0)])
    report.row("bytes sent during these keys", ["-", short(moved[0] - loaded[0])])
    report.row("idle: bytes a second to the site", ["1000", short(idle[0])])
    report.row("idle: bytes a second from the site", ["1000", short(idle[1])])
  }
}
