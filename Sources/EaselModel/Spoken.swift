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
