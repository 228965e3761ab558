import Glibc

/// Moves the cursor through 10,000 hosts at 200x50, in turns with the build that `EASEL_BASELINE` names.
enum CursorBench {
  private struct Sample {
    let seconds: Double
    let bytes: Double
    let residentBytes: Double
  }

  private static let runs = 5

  static func run() throws -> Report {
    guard let baseline = getenv("EASEL_BASELINE").map({ String(cString: $0) }) else {
      throw BenchError("set EASEL_BASELINE to the easel of another build")
    }
    let programs = ["bin/easel", baseline]
    var samples: [[Sample]] = [[], []]
    try withTemporaryFolder { folder in
      for (index, program) in programs.enumerated() {
        try ConsoleBench.make(
          "\(folder)/\(index)", ["site", "load", "--simulated", "--clusters", "1000", "--machines", "10"], program)
      }
      for _ in 0..<runs {
        for (index, program) in programs.enumerated() {
          samples[index].append(try measure([program, "--state", "\(folder)/\(index)"], home: folder))
        }
      }
    }
    var report = Report("Cursor: the Hosts tab at 200x50, with 1,000 simulated clusters and 10,000 hosts")
    report.header("median of \(runs) runs of \(ConsoleMeasures.presses) moves", ["easel", "baseline", "ratio"])
    func row(_ title: String, _ value: (Sample) -> Double, _ text: (Double) -> String) {
      let medians = samples.map { median($0.map(value)) }
      report.row(title, medians.map(text) + [short(medians[0] / medians[1])])
    }
    row("key to first byte", \.seconds, seconds)
    row("bytes for a move", \.bytes) { short($0) }
    row("resident memory", \.residentBytes) { mebibytes(Int64($0)) }
    return report
  }

  private static func measure(_ arguments: [String], home: String) throws -> Sample {
    let console = try TerminalProcess(arguments, size: TerminalProcess.Size(columns: 200, rows: 50), home: home)
    defer { console.end() }
    _ = try console.waitForFirstPaint()
    console.drain(quietMilliseconds: 2000, atMost: 6)
    console.press("3")
    console.drain(quietMilliseconds: 500, atMost: 3)
    let moves = try ConsoleMeasures.moves(console)
    return Sample(
      seconds: median(moves.times), bytes: median(moves.bytes), residentBytes: Double(console.residentBytes))
  }
}
