/// What a user can do next, with the commands that it names for this site: `"list them with: \(easel: "get hosts")"`.
///
/// A command for another machine or site is plain text.
package struct Advice: Codable, Sendable, Hashable, CustomStringConvertible, ExpressibleByStringInterpolation,
  StringInterpolationProtocol
{
  package private(set) var text: String
  /// In the order of the text. Each begins with `easel`.
  package private(set) var commands: [String]

  package init(_ text: String, commands: [String]? = nil) { (self.text, self.commands) = (text, commands ?? []) }
  package init(stringLiteral text: String) { self.init(text) }
  package init(stringInterpolation: Advice) { self = stringInterpolation }
  package init(literalCapacity: Int, interpolationCount: Int) { self.init("") }

  package mutating func appendLiteral(_ literal: String) { text += literal }
  package mutating func appendInterpolation(_ value: some CustomStringConvertible) { text += value.description }
  package mutating func appendInterpolation(easel arguments: String) {
    appendInterpolation(Advice("easel \(arguments)", commands: ["easel \(arguments)"]))
  }
  package mutating func appendInterpolation(_ other: Advice) {
    text += other.text
    commands += other.commands
  }

  package var description: String { text }

  package func appending(_ other: Advice) -> Advice { "\(self)\(other)" }

  /// The same for a user who reaches the site as `program`, such as `easel --state DIR`.
  package func addressed(to program: String) -> Advice {
    var (result, rest) = (Advice(""), text[...])
    for command in commands {
      guard let range = rest.firstRange(of: command) else { continue }
      let addressed = program + command.dropFirst("easel".count)
      result.text += rest[..<range.lowerBound] + addressed
      result.commands.append(addressed)
      rest = rest[range.upperBound...]
    }
    result.text += rest
    return result
  }

  /// What to do where content cannot be fetched.
  ///
  /// - Parameter what: `v1.35.6`, or `v1.35` for its newest patch; or `--profile DIR`.
  package static func carry(_ what: String) -> Advice {
    "on a machine with a network: easel content pull \(what) --to DIR; then here: \(easel: "content add DIR")"
  }
}

extension EaselError {
  /// `advice` together with `commands`.
  package var remedy: Advice {
    get { Advice(advice, commands: commands) }
    set { (advice, commands) = (newValue.text, newValue.commands.isEmpty ? nil : newValue.commands) }
  }

  package func addressed(to program: String) -> EaselError {
    var copy = self
    (copy.remedy, copy.also) = (remedy.addressed(to: program), also?.map { $0.addressed(to: program) })
    return copy
  }
}
