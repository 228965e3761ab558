import EaselModel
import EaselYAML
import FoundationEssentials

/// Prints an error on standard error, as text or with `-o json` as an object, and returns the exit status.
func report(_ error: any Error, program: String, asJSON: Bool) -> Int32 {
  let failure = EaselError(wrapping: error)
  if asJSON, let text = try? jsonText(ErrorObject(failure)) {
    Terminal.err(text)
  } else {
    for problem in failure.addressed(to: program).each {
      var plain = problem
      plain.remedy = ""
      Terminal.err("error: \(plain)")
      if !problem.advice.isEmpty { Terminal.err("  \(problem.advice)") }
    }
  }
  return failure.exitStatus
}

private struct ErrorObject: Encodable {
  var kind = "Error"
  var error: EaselError
  /// All errors, including the first; only set if there are several.
  var problems: [EaselError]?
  var exitStatus: Int32

  init(_ failure: EaselError) {
    error = failure
    error.also = nil
    problems = failure.also == nil ? nil : failure.each
    exitStatus = failure.exitStatus
  }
}

/// JSON with two blanks of indentation, fields in the order of their declaration.
func jsonText(_ value: some Encodable) throws -> String {
  let text = try ManifestWriter.json(value: value)
  return text.hasSuffix("\n") ? String(text.dropLast()) : text
}

/// JSON on one line.
func jsonLine(_ value: some Encodable) throws -> String {
  let encoder = JSONEncoder()
  encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
  return String(decoding: try encoder.encode(value), as: UTF8.self)
}
