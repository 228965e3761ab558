/// A layout of the keyboard at a box's screen.
package struct KeyboardLayout: Sendable, Hashable {
  /// As box.yaml and appliance.yaml name it.
  package var name: String
  package var title: String

  /// The lines of keyboards.txt: name, keymap and title.
  package static let all = ApplianceAssets.text("keyboards.txt").split(separator: "\n").map { line in
    let words = line.split(separator: " ", maxSplits: 2)
    return KeyboardLayout(name: String(words.first ?? ""), title: String(words.last ?? ""))
  }

  static func problem(_ name: String) -> String? {
    all.contains { $0.name == name }
      ? nil : "\"\(name)\" is not a keyboard layout: use one of \(all.map(\.name).joined(separator: ", "))"
  }
}
