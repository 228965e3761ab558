/// The value of a form field.
package enum FieldValue: Sendable {
  case text(TextField)
  case flag(Bool)
  case choice(Choice)
}

/// One field of a form.
package struct Field: Sendable {
  package var id: String
  package var label: String
  package var value: FieldValue
  /// The help text, shown while the field has the focus.
  package var help: String
  /// The keys for it, shown after its help on a screen.
  package var keys: String
  package var placeholder: String
  /// The default value, displayed in an empty field without becoming part of its text.
  package var standard: String
  /// Whether it cannot be changed later; marked in the form.
  package var isPermanent: Bool
  /// Whether its page completes the text with Tab.
  package var completes: Bool
  /// Set if its text is a path, which can be chosen from a list.
  package var path: PathUse?
  /// What is known to be possible for its text, listed below it while it has the focus.
  package var suggestions = Suggestions()
  /// The error in the value, if any.
  package var error: String?
  /// What an empty field means, such as "never".
  package var emptyText = ""
  /// The value in effect, which is shown below a different one.
  package var oldText: String?

  package init(
    _ id: String, _ label: String, _ value: FieldValue, help: String = "", keys: String = "", placeholder: String = "",
    standard: String = "", isPermanent: Bool = false, completes: Bool = false, path: PathUse? = nil
  ) {
    self.id = id
    self.label = label
    self.value = value
    if case .text(var field) = value, !standard.isEmpty, field.text == standard {
      field.set("")
      self.value = .text(field)
    }
    if case .text(var field) = self.value, field.text == "0" {
      field.isSelected = true
      self.value = .text(field)
    }
    self.help = help
    self.keys = keys
    self.placeholder = placeholder
    self.standard = standard
    self.isPermanent = isPermanent
    self.completes = completes
    self.path = path
  }

  /// The value; the default if nothing was typed.
  package var text: String {
    switch value {
    case .text(let field): field.text.isEmpty ? standard : field.text
    case .flag(let on): on ? "yes" : "no"
    case .choice(let choice): choice.options.filter { choice.chosen.contains($0.id) }.map(\.id).joined(separator: ",")
    }
  }

  /// The typed text, without the default.
  package var typed: String { if case .text(let field) = value { field.text } else { text } }

  /// The text displayed in an empty field.
  var hint: String {
    guard standard.isEmpty else { return standard }
    guard !placeholder.isEmpty else { return emptyText }
    let gap = emptyText.isEmpty ? 0 : max(3, 10 - CellText.width(of: emptyText))
    return emptyText + String(repeating: " ", count: gap) + tr("for example \(placeholder)")
  }

  /// The keys that change it, unless they are obvious.
  var keyHelp: String {
    guard keys.isEmpty else { return keys }
    switch value {
    case .flag: return tr("Space toggles it.")
    case .choice(let choice) where choice.isInline: return tr("Left, Right and Space change it.")
    case .choice(let choice): return choice.allowsSeveral ? tr("Space marks.") : tr("Space chooses.")
    case .text: return suggestions.rows > 0 ? tr("Type it, or choose it with Down and Space.") : ""
    }
  }

  /// The lines below its value: the old value if it differs, and the error.
  func remarks(width: Int) -> [Span] {
    let old = oldText.flatMap { $0 == text ? nil : $0.isEmpty ? tr("was empty") : tr("was \($0)") }
    let errors = error.map { CellText.wrap($0, width: width) } ?? []
    return (old.map { [Span($0, .warning)] } ?? []) + errors.map { Span($0, .critical) }
  }

  mutating func loseFocus() {
    suggestions.loseFocus()
    guard case .choice(var choice) = value else { return }
    choice.loseFocus()
    value = .choice(choice)
  }

  /// Takes the entry of a list that the user has moved to. Returns whether the value has changed.
  mutating func accept() -> Bool {
    switch value {
    case .choice(var choice):
      defer { value = .choice(choice) }
      return choice.accept()
    case .text(var field) where suggestions.hasFocus:
      let before = field.text
      field.set(suggestions.take(into: before, toggles: false))
      value = .text(field)
      return field.text != before
    default: return false
    }
  }

  /// Whether it accepts characters.
  var takesText: Bool { if case .text = value { true } else { false } }

  /// The rows needed to show the whole value.
  func rows(hasFocus: Bool) -> Int {
    if case .choice(let choice) = value { return choice.isInline ? 1 : max(1, choice.options.count) }
    return hasFocus ? 1 + suggestions.rows : 1
  }
}
