/// A model value with a text for people. `rawValue` is used in files, in the store and by `-o json`.
package protocol Spoken: RawRepresentable<String> {
  /// The text for a screen, a table or a sentence.
  var words: String { get }
}

extension Spoken { package var words: String { rawValue.inWords } }

extension String {
  /// The name of an operation's or audit record's verb in words. The verb of a backup is "back up".
  package var asAction: String {
    self == "backup" || self == "backup-cluster" || self == "backup-site"
      ? inWords.replacing("backup", with: "back up") : inWords
  }

  /// Appends a name to words that end with its kind, and leaves out a kind that the name repeats: "power off host2".
  package func naming(_ name: String) -> String {
    let kind = name.prefix(while: \.isLetter)
    return hasSuffix(" " + kind) ? String(dropLast(kind.count)) + name : "\(self) \(name)"
  }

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
