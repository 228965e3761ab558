import EaselModel
import EaselProcess

/// What restic prints with `--json`: its messages, and lines of text from the parts that have none.
struct ResticOutput: Sendable {
  /// A failed request is repeated with growing pauses, for a quarter of an hour. A workload may be stopped meanwhile.
  private static let longestPauseSeconds = 10.0

  private var splitter = LineSplitter(limit: 1 << 26)
  /// The summary of a backup, or the list of `snapshots`.
  private(set) var result = JSON.null
  /// Of a backup or a restore.
  private(set) var bytesDone: Int64 = 0
  /// The first ones, and its last words.
  private(set) var errors: [String] = []
  private var lastWords: String?
  /// The error of a target that keeps failing.
  private(set) var persistentError: String?

  /// Those that `repair index` has found missing or truncated.
  private(set) var lostFiles = 0

  var failure: String? {
    let text = (errors + [lastWords].compactMap(\.self)).joined(separator: "; ")
    return text.isEmpty ? nil : text
  }

  /// The hostname in the lock that has refused this run.
  var lockHolder: String? {
    (failure?.firstMatch(of: #/ by PID [0-9]+ on (\S+) by /#)?.output.1).map(String.init)
  }

  mutating func add(_ bytes: [UInt8]) {
    for line in (try? splitter.add(bytes)) ?? [] where !line.isEmpty {
      guard let message = try? JSON(parsing: line) else {
        add(text: String(decoding: line, as: UTF8.self))
        continue
      }
      switch message.message_type.string {
      case "status": bytesDone = Int64(message.bytes_done.int ?? message.bytes_restored.int ?? 0)
      case "error" where errors.count < 2:
        errors.append(Self.plain(message.error.message.string ?? message.item.string ?? ""))
      case "exit_error": lastWords = Self.plain(message.message.string ?? "")
      case "summary", nil: result = message
      default: break
      }
    }
  }

  private mutating func add(text: String) {
    lastWords = Self.plain(text)
    if ["removing not found pack file", "reindexing pack file"].contains(where: text.hasPrefix) { lostFiles += 1 }
    guard let start = text.firstRange(of: " returned error, retrying after ")?.upperBound else { return }
    let pause = text[start...].prefix { $0 != ":" }
    let seconds = pause.hasSuffix("ms") ? 0 : Double(pause.dropLast()) ?? .infinity
    if seconds >= Self.longestPauseSeconds { persistentError = Self.plain(String(text[pause.endIndex...].dropFirst())) }
  }

  private static func plain(_ text: String) -> String {
    let line = text.split(separator: "\n").first?.trimmingPrefix("Fatal: ") ?? ""
    return String(line.prefix(400)).trimmed.escapingControls
  }
}
