/// Known values for a text field: typing narrows them, the arrows move among them, Space takes one, and any other text stays possible.
package struct Suggestions: Sendable {
  package let options: [Option]
  /// Whether the text is a list with blanks between its values.
  private let isList: Bool
  /// Those that match what was typed.
  private var matches: Choice
  /// Whether the user has moved from the text into the list.
  package private(set) var hasFocus = false
  /// The word that has narrowed them; a value that is taken replaces it.
  private var searched = ""

  /// - Parameter text: what is in the field already. It narrows them only if it is the beginning of something.
  package init(_ options: [Option] = [], for text: String = "", isList: Bool = false) {
    self.options = options
    self.isList = isList
    matches = Choice(options)
    narrow(to: text)
    if matches.options.isEmpty || options.contains(where: { matches.chosen.contains($0.id) }) {
      matches.options = options
      searched = ""
    }
  }

  var rows: Int { matches.options.count }

  private func values(in text: String) -> [String] {
    isList ? text.split(separator: " ", omittingEmptySubsequences: false).map(String.init) : [text]
  }

  mutating func narrow(to text: String) {
    searched = values(in: text).last ?? ""
    let part = searched.lowercased()
    matches = Choice(
      options.filter { part.isEmpty || $0.id.lowercased().contains(part) || $0.detail.lowercased().contains(part) },
      chosen: Set(values(in: text)), allowsSeveral: isList)
    hasFocus = false
  }

  /// Moves by one entry; false where that leaves the field.
  mutating func move(_ step: Int) -> Bool {
    let next = (hasFocus ? matches.scroll.selected : -1) + step
    hasFocus = matches.options.indices.contains(next)
    matches.scroll.selected = hasFocus ? next : 0
    return hasFocus || next == -1
  }

  mutating func loseFocus() { hasFocus = false }

  /// The text with the selected value.
  ///
  /// - Parameter toggles: whether a list that has the value loses it.
  mutating func take(into text: String, toggles: Bool) -> String {
    guard let value = matches.selected?.id else { return text }
    var taken = isList ? values(in: text) : []
    if taken.last == searched { taken.removeLast() }
    searched = ""
    if !taken.contains(value) {
      taken.append(value)
    } else if toggles {
      taken.removeAll { $0 == value }
    }
    matches.chosen = Set(taken)
    return taken.joined(separator: " ")
  }

  mutating func draw(on canvas: Canvas) { matches.draw(hasFocus: hasFocus, on: canvas) }
}
