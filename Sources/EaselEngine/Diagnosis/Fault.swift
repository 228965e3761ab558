internal import EaselModel

/// The smallest part of a finding that can be repaired alone.
struct Fault {
  let cause: Finding.Cause
  let summary: String
  let fixes: [(fix: Operation.Repair.Fix, names: [String])]
  /// One item, or all marks of a node, or what a restart must end.
  let defects: [Defect]
  /// The differences that may have caused it.
  var causes: [Defect] = []

  var isDrift: Bool { defects.first?.kind.isDrift == true }

  /// The same for as long as it lasts.
  var key: String {
    guard isDrift else { return ([cause.rawValue] + (fixes.first?.names ?? [])).joined(separator: " ") }
    return (defects.map(\.item) + defects.compactMap(\.digest)).joined(separator: " ")
  }
}

extension Finding {
  var faults: [Fault] {
    guard !fixes.isEmpty else { return [] }
    guard defects.first?.kind.isDrift == true, cause != .nodeMarks else {
      return [Fault(cause: cause, summary: summary, fixes: fixes, defects: defects)]
    }
    // What is done to data, and to CoreDNS, waits until the files and objects are in order.
    let restarts = effects.flatMap(\.faults).filter {
      $0.fixes.allSatisfy { [.restartServices, .routes].contains($0.fix) }
    }
    return defects.map { Fault(cause: cause, summary: $0.shortSubject, fixes: fixes, defects: [$0]) }
      + restarts.map { Fault(cause: $0.cause, summary: $0.summary, fixes: $0.fixes, defects: [], causes: defects) }
  }
}
