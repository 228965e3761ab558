import Glibc

/// Measures Easel beside its peers and limits; never asserts on time. Not shipped: `make bench` runs it.
@main
struct EaselBench {
  private static let sections: [(name: String, run: @Sendable () throws -> Report)] = [
    ("engine", { try EngineBench.run() }),
    ("rest", { try IdleBench.run() }),
    ("growth", { try GrowthBench.run() }),
    ("store", { try StoreBench.run() }),
    ("console", { try ConsoleBench.run() }),
    ("cursor", { try CursorBench.run() }),
    ("remote", { try RemoteBench.run() }),
    ("cluster", { try ClusterBench.run() }),
    ("content", { try ContentBench.run() }),
    ("moves", { try MoveBench.run() }),
    ("looks", { try LookBench.run() }), ("pods", { try PodBench.run() }),
  ]
  /// They need API servers, hosts or another build, so they run only when they are asked for.
  private static let special = ["cluster", "content", "moves", "looks", "pods", "cursor"]

  static func main() {
    let asked = CommandLine.arguments.dropFirst()
    do {
      if asked.first == "--engine-run", asked.count == 3, let times = Int(CommandLine.arguments[3]) {
        return try EngineBench.runOnce(CommandLine.arguments[2], slower: times)
      }
      if asked.first == "--storm-run", asked.count == 3, let seconds = Double(CommandLine.arguments[3]) {
        return try StoreStorm.run(CommandLine.arguments[2], seconds: seconds)
      }
      if asked.first == "--slow-link", asked.count > 2 {
        return try SlowLink.run(folder: CommandLine.arguments[2], Array(asked.dropFirst(2)))
      }
      for name in asked where !sections.contains(where: { $0.name == name }) {
        throw BenchError("there is no section \(name); there are: \(sections.map(\.name).joined(separator: ", "))")
      }
      for section in sections where asked.isEmpty ? !special.contains(section.name) : asked.contains(section.name) {
        try section.run().print()
      }
    } catch {
      FileStream.complain("easel-bench: \(error)")
      exit(1)
    }
  }
}
