/// One entry of a choice.
package struct Option: Sendable, Hashable {
  package var id: String
  package var label: String
  /// A one-line description.
  package var detail: String
  /// Why it cannot be chosen; nil if it can.
  package var disabledReason: String?

  package init(_ id: String, _ label: String, detail: String = "", disabledReason: String? = nil) {
    self.id = id
    self.label = label
    self.detail = detail
    self.disabledReason = disabledReason
  }
}

/// A list for choosing one or several entries. Digits choose directly.
package struct Choice: Sendable {
  package var options: [Option]
  package var scroll: Scroll
  /// The identities of the chosen entries.
  package var chosen: Set<String>
  /// Any number may be chosen; otherwise one.
  package var allowsSeveral: Bool
  /// Whether it takes one line, in which Left, Right and Space choose.
  package var isInline = false
  /// Whether typing a name moves to its entry.
  package var isSearchable = false
  /// The letters that were typed since the last other key.
  private var typed = ""
  /// Whether the selection was moved since the list got the focus.
  private var hasMoved = false

  package init(_ options: [Option], chosen: Set<String> = [], allowsSeveral: Bool = false) {
    self.options = options
    self.chosen = chosen
    self.allowsSeveral = allowsSeveral
    scroll = Scroll(selected: options.firstIndex { chosen.contains($0.id) } ?? 0)
  }

  /// The entry under the selection; nil when there is none.
  package var selected: Option? { options.indices.contains(scroll.selected) ? options[scroll.selected] : nil }

  /// The arrows move, and Space or a digit chooses. Returns whether the key was used.
  package mutating func handle(_ key: Key) -> Bool {
    if isSearchable, search(key) { return true }
    typed = ""
    if let digit = key.typed?.wholeNumberValue, let index = index(of: digit) {
      scroll.selected = index
      choose()
      return true
    }
    if isInline {
      guard key == .space || key == .left || key == .right, !options.isEmpty else { return false }
      scroll.selected = (scroll.selected + (key == .left ? options.count - 1 : 1)) % options.count
    } else if key != .space {
      guard scroll.handle(key, count: options.count) else { return false }
      hasMoved = true
      return true
    }
    choose()
    return true
  }

  /// Moves to the first entry that begins with the typed text, or else contains it. Returns whether the key was used.
  private mutating func search(_ key: Key) -> Bool {
    guard let character = key.typed, character.isLowercase || !typed.isEmpty && character != " " else { return false }
    for text in [typed + String(character), String(character)] {
      guard
        let index = options.firstIndex(where: { $0.label.hasPrefix(text) })
          ?? options.firstIndex(where: { $0.label.contains(text) })
      else { continue }
      typed = text
      scroll.selected = index
      hasMoved = true
      break
    }
    return true
  }

  /// Chooses the entry that the user has moved to, if only one can be chosen. Returns whether the value has changed.
  mutating func accept() -> Bool {
    let before = chosen
    if hasMoved, !allowsSeveral { choose() }
    return chosen != before
  }

  /// Puts the selection back on the chosen entry.
  mutating func loseFocus() {
    hasMoved = false
    typed = ""
    if !allowsSeveral { scroll.selected = options.firstIndex { chosen.contains($0.id) } ?? 0 }
  }

  /// Among numbers a digit means itself, else a position.
  private func index(of digit: Int) -> Int? {
    if options.contains(where: { Int($0.id) != nil }) { return options.firstIndex { $0.id == "\(digit)" } }
    return options.indices.contains(digit - 1) ? digit - 1 : nil
  }

  /// Chooses the selected entry; among several, toggles it.
  package mutating func choose() {
    guard let option = selected else { return }
    // An entry that is no longer available can still be deselected.
    guard option.disabledReason == nil || allowsSeveral && chosen.contains(option.id) else { return }
    if !allowsSeveral {
      chosen = [option.id]
    } else if chosen.remove(option.id) == nil {
      chosen.insert(option.id)
    }
  }

  /// Draws as many entries as there are rows.
  package mutating func draw(hasFocus: Bool, on canvas: Canvas) {
    if isInline {
      let end = canvas.text("< \(selected?.label ?? "") >", x: 2, hasFocus ? .selection : .plain)
      if hasFocus { canvas.text(tr("\(scroll.selected + 1) of \(options.count)"), x: end + 2, .muted) }
      return
    }
    scroll.fit(count: options.count, height: canvas.height)
    let visible = scroll.visible(count: options.count)
    // Descriptions have their own column, unless a long name would hide it.
    let column = CellText.widest(of: options.map(\.label), most: canvas.width / 2) + 8
    let right = canvas.width - (options.count > visible.count ? 2 : 0)
    for index in visible {
      let option = options[index]
      let y = index - visible.lowerBound
      let on = chosen.contains(option.id)
      let style: Style =
        option.disabledReason != nil ? .disabled : index == scroll.selected && hasFocus ? .selection : .plain
      if index == scroll.selected, hasFocus { canvas.put(.selected, x: 0, y: y, .selection) }
      canvas.text(allowsSeveral ? (on ? "[x]" : "[ ]") : (on ? "(*)" : "( )"), x: 2, y: y, on ? .accent : .plain)
      let end = canvas.text(option.label, x: 6, y: y, style)
      canvas.text(
        option.disabledReason ?? option.detail, x: max(end + 2, column), y: y, .muted,
        width: right - max(end + 2, column))
    }
    canvas.scrollBar(
      first: visible.lowerBound, visible: visible.count, count: options.count, y: 0, height: canvas.height)
  }
}
