import EaselAgentProtocol
import EaselModel

/// Limits and sanitises data from hosts: a host may be broken or controlled by someone else. Its data must not crash
/// this process, fill its memory or disk, or control a terminal.
enum UntrustedHostText {
  /// The maximum bytes of a name, a message and a log line. Regular agents stay below these.
  static let name = 256
  static let message = 4096
  static let line = 16 << 10
  /// The maximum number of elements of a list in an inventory.
  static let most = 256
  /// The maximum bytes of a host's memory or disk, so that sums do not overflow.
  static let mostBytes: Int64 = 1 << 50

  /// Converts text to one line without control characters, truncated if necessary.
  static func plain(_ text: String, _ limit: Int = name) -> String {
    if text.utf8.count <= limit, !text.unicodeScalars.contains(where: \.drivesTerminals) { return text }
    var plain = ""
    for scalar in text.unicodeScalars.prefix(limit) {
      plain.unicodeScalars.append(scalar.drivesTerminals ? " " : scalar)
      if plain.utf8.count >= limit { break }
    }
    return plain
  }

  static func bytes(_ value: Int64) -> Int64 { min(max(0, value), mostBytes) }

  /// Clamps a time to a valid range.
  static func milliseconds(_ value: Int64) -> Int64 { min(max(0, value), Timestamp.never.milliseconds) }
}

extension HelloReply {
  var bounded: HelloReply {
    var reply = self
    reply.capabilities = capabilities?.prefix(UntrustedHostText.most).map { UntrustedHostText.plain($0) }
    reply.build = UntrustedHostText.plain(build)
    reply.architecture = UntrustedHostText.plain(architecture)
    reply.bootID = UntrustedHostText.plain(bootID)
    reply.hostname = UntrustedHostText.plain(hostname)
    reply.running = running.map { UntrustedHostText.plain($0) }
    reply.fence?.site = UntrustedHostText.plain(fence?.site ?? "")
    reply.fence?.epoch = max(0, fence?.epoch ?? 0)
    if let owner {
      reply.owner = OwnerNote(
        name: UntrustedHostText.plain(owner.name), by: UntrustedHostText.plain(owner.by),
        sinceMilliseconds: UntrustedHostText.milliseconds(owner.sinceMilliseconds))
    }
    reply.clockMilliseconds = UntrustedHostText.milliseconds(clockMilliseconds)
    return reply
  }
}

extension ProgressNote {
  var bounded: ProgressNote {
    let count = min(max(0, stepCount), 10_000)
    return ProgressNote(
      key: key, step: min(max(0, step), count), stepCount: count, stepTitle: UntrustedHostText.plain(stepTitle),
      line: UntrustedHostText.plain(line, UntrustedHostText.message), lineNumber: max(0, lineNumber))
  }
}

extension RunReport {
  /// Outputs stay unchanged; their readers validate them.
  var bounded: RunReport {
    var report = self
    report.stepCount = min(max(0, stepCount), 10_000)
    report.step = min(max(0, step), report.stepCount)
    report.stepTitle = UntrustedHostText.plain(stepTitle)
    report.line = UntrustedHostText.plain(line, UntrustedHostText.message)
    report.failure = failure.map {
      RunFailure(
        code: UntrustedHostText.plain($0.code, 64),
        message: UntrustedHostText.plain($0.message, UntrustedHostText.message),
        retryable: $0.retryable)
    }
    return report
  }
}

extension LinesReply {
  /// - Parameter most: the requested number of lines.
  func bounded(_ most: Int) -> LinesReply {
    LinesReply(
      firstLine: max(0, firstLine),
      lines: lines.prefix(most).map { UntrustedHostText.plain($0, UntrustedHostText.line) },
      cursor: cursor.map { UntrustedHostText.plain($0, UntrustedHostText.message) })
  }
}

extension Inventory.Disk {
  var bounded: Inventory.Disk {
    let total = UntrustedHostText.bytes(totalBytes)
    return Inventory.Disk(
      mountPoint: UntrustedHostText.plain(mountPoint, UntrustedHostText.message), totalBytes: total,
      freeBytes: min(UntrustedHostText.bytes(freeBytes), total))
  }
}

extension UnitsReply.Unit {
  var bounded: UnitsReply.Unit {
    UnitsReply.Unit(
      name: UntrustedHostText.plain(name, UntrustedHostText.message), title: UntrustedHostText.plain(title),
      state: UntrustedHostText.plain(state),
      detail: UntrustedHostText.plain(detail), sinceMilliseconds: sinceMilliseconds.map(UntrustedHostText.milliseconds))
  }
}
