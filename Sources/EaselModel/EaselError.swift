/// A failure. The console, the command line and the audit log show the same value.
package struct EaselError: Error, Codable, Sendable, Hashable {
  /// The class of a failure. It determines the exit status of the command line.
  package enum Category: String, Codable, Sendable, Hashable {
    /// An operation failed. Exit status 1.
    case failed
    /// Wrong usage, or an invalid file. Exit status 2.
    case usage
    /// Refused by a rule; nothing was changed. Exit status 3.
    case refused
    /// The object does not exist. Exit status 4.
    case notFound
    /// Another user or process changed or holds the object. Exit status 5.
    case conflict
    /// The wait timed out; the operation continues. Exit status 6.
    case timedOut
    /// Interrupted by the user. Exit status 130.
    case interrupted
  }

  package var category: Category
  /// For programs: the text of an `ErrorCode`, or a reported code.
  package var code: String
  /// What failed and why: one sentence without a full stop.
  package var message: String
  /// What the user can do next; may be empty.
  package internal(set) var advice: String
  /// The commands in the advice that are for this site; nil if there are none.
  package var commands: [String]?
  /// The path of the invalid field, from the object's root: `spec.network.podCIDR`.
  package var field: String?
  /// The position in a file, from 1; nil if the error has no file.
  package var file: String?
  package var line: Int?
  package var column: Int?
  /// Further errors of the same object or file, so that all can be fixed together; nil if there are none.
  package var also: [EaselError]?
  /// Which of the intents of a request was refused, from 0. The client turns it into a position in a file.
  package var intentIndex: Int?

  package init(
    _ category: Category, _ code: ErrorCode, _ message: String, advice: Advice = "", field: String? = nil,
    file: String? = nil, line: Int? = nil, column: Int? = nil
  ) {
    self.init(category, reported: code.text, message, advice: advice)
    (self.field, self.file, self.line, self.column) = (field, file, line, column)
  }

  /// With a code that a host's agent or an API server has reported.
  package init(_ category: Category, reported code: String, _ message: String, advice: Advice = "") {
    (self.category, self.code, self.message, self.advice) = (category, code, message, "")
    remedy = advice
  }

  package func `is`(_ codes: ErrorCode...) -> Bool { codes.contains { $0.text == code } }

  /// Combines several errors into one: the first, with the others attached. Nil for an empty list.
  package static func all(_ problems: [EaselError]) -> EaselError? {
    guard var first = problems.first else { return nil }
    let others = (first.also ?? []) + problems.dropFirst().flatMap(\.each)
    first.also = others.isEmpty ? nil : others
    return first
  }

  /// The error and the attached ones, as a flat list.
  package var each: [EaselError] {
    var first = self
    first.also = nil
    return [first] + (also ?? [])
  }

  /// The exit status of the command line.
  package var exitStatus: Int32 {
    switch category {
    case .failed: 1
    case .usage: 2
    case .refused: 3
    case .notFound: 4
    case .conflict: 5
    case .timedOut: 6
    case .interrupted: 130
    }
  }

  /// Wraps the error with context: `doing` is a gerund such as "loading site.yaml".
  package func wrapped(_ doing: String) -> EaselError {
    var copy = self
    copy.message = "\(doing): \(message)"
    return copy
  }
}

extension EaselError: CustomStringConvertible {
  package var description: String {
    var place = ""
    if let file {
      place = file
      if let line { place += ":\(line)" + (column.map { ":\($0)" } ?? "") }
      place += ": "
    }
    let path = field.map { "\($0): " } ?? ""
    return place + path + message + (advice.isEmpty ? "" : " (\(advice))")
  }
}

extension EaselError {
  /// Keeps an `EaselError`, and reports any other error as `Unexpected`.
  package init(wrapping error: any Error) {
    self = error as? EaselError ?? EaselError(.failed, .unexpected, "\(error)")
  }
}
