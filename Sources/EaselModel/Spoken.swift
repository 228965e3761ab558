/// A model value with a text for people. `rawValue` is used in files, in the store and by `-o json`.
package protocol Spoken: RawRepresentable<String> {
  /// The text for a screen, a table or a sentence.
  var words: String { get }
}

extension Spoken { package var words: String { rawValue.inWords } }

extension String {
  /// Converts an identifier to words: `shut-down-host` to "shut down host", `NotReady` to "Not ready".
  package var inWords: String {
    var text = ""
    var afterLower = false
    for character in self {
      if character == "-" {
        text += " "
      } else if character.isUppercase, afterLower {
        text += " " + character.lowercased()
      } else {
        text.append(character)
      }
      afterLower = character.isLowercase
    }
    return text
  }
}

extension String {
  /// Replaces `easel` in the commands of the text, each after a colon or comma, with the given program name.
  /// Commands for another machine or site stay as they are.
  package func naming(_ program: String) -> String {
    guard program != "easel" else { return self }
    var text = self
    for mark in [": ", ", then "] {
      let parts = text.split(separator: "\(mark)easel ", omittingEmptySubsequences: false)
      text = parts.dropFirst().reduce(String(parts[0])) { text, part in
        let isRemote = text.hasSuffix(ContentAdvice.onConnectedMachine) || text.hasSuffix("run there")
        return text + mark + (isRemote || part.hasPrefix("--state") ? "easel " : program + " ") + part
      }
    }
    return text
  }
}

extension EaselError {
  /// The error with `easel` replaced in its advice.
  package func naming(_ program: String) -> EaselError {
    var copy = self
    (copy.message, copy.advice) = (message.naming(program), advice.naming(program))
    copy.also = also?.map { $0.naming(program) }
    return copy
  }
}
