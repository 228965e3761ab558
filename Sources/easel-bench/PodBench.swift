import Glibc

/// The Workloads tab beside k9s, on the cluster that Tests/Benchmarks/dashboard.sh has filled with pods.
enum PodBench {
  private static let runs = 3
  private static let idleSeconds = 20.0

  static func run() throws -> Report {
    guard let site = getenv("EASEL_BENCH_SITE").map({ String(cString: $0) }) else {
      throw BenchError("run make dashboard-bench")
    }
    var report = Report("Pods: the console and k9s at 200x50, with 5,000 pods on one API server")
    var measured: [[[Double]]] = [[], []]
    try withTemporaryFolder { folder in
      try writeK9sConfiguration(folder)
      for _ in 0..<runs {
        measured[0].append(try measure(["bin/easel", "--state", site], keys: "2W", folder))
        measured[1].append(
          try measure(["k9s", "--all-namespaces", "--command", "pods", "--splashless", "--readonly"], keys: "", folder))
      }
    }
    report.header("median of \(runs), in turns", ["easel", "k9s", "ratio", "goal"])
    let rows: [(String, (Double) -> String, String)] = [
      ("start to the first list of pods", seconds, "0.5"),
      ("resident memory", { mebibytes(Int64($0)) }, "0.25"),
      ("proportional memory, with the engine and ssh", { mebibytes(Int64($0)) }, "0.25"),
      ("idle: bytes a minute", { short($0) }, "below 1"),
    ]
    for (index, (title, text, goal)) in rows.enumerated() {
      let (own, peer) = (median(measured[0].map { $0[index] }), median(measured[1].map { $0[index] }))
      report.row(title, [text(own), text(peer), short(own / max(peer, 1e-9)), goal])
    }
    return report
  }

  /// k9s would otherwise ask the internet for a newer release.
  private static func writeK9sConfiguration(_ home: String) throws {
    try runProgram([
      "sh", "-c", #"mkdir -p "$0/.config/k9s" && echo 'k9s: {skipLatestRevCheck: true}' >"$0/.config/k9s/config.yaml""#,
      home,
    ])
  }

  private static func measure(_ arguments: [String], keys: String, _ home: String) throws -> [Double] {
    // k9s needs a controlling terminal, which a session's leader gets by opening one.
    let program = try TerminalProcess(
      ["sh", "-c", #"exec <>"$(tty)" && exec "$@""#, "sh"] + arguments,
      size: TerminalProcess.Size(columns: 200, rows: 50), home: home)
    defer { program.end() }
    if !keys.isEmpty {
      try program.wait(for: "Running")
      program.press(keys)
    }
    // The first list of k9s may have only some of the pods; that of the console has all.
    let time = try program.wait(for: "bench-")
    _ = program.watch(seconds: 3)
    let bytes = program.watch(seconds: idleSeconds).bytes
    return [
      time, Double(program.residentBytes), Double(program.proportionalBytesWithChildren),
      Double(bytes) * 60 / idleSeconds,
    ]
  }
}
