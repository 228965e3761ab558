internal import EaselModel
internal import EaselTerminal

/// Converts between the values of a parameter, its field, and words.
extension Command.Parameter {
  /// Its two choices, if they mean yes and no.
  private var switchWords: (on: String, off: String)? {
    [("on", "off"), ("true", "false")].first { Set(choices) == [$0.0, $0.1] }
  }

  /// Values in the form in which they are shown and compared.
  func shown(_ values: [String]) -> [String] { values.map(normalize).filter { $0 != emptyValue } }

  func words(for values: [String]) -> String {
    if form == .flag { return values.isEmpty ? tr("no") : tr("yes") }
    guard !values.isEmpty else { return emptyText.isEmpty ? tr("none") : emptyText }
    if let switchWords { return values == [switchWords.on] ? tr("yes") : tr("no") }
    return values.map { names[$0] ?? hidingSecrets(in: $0) }.joined(separator: ", ")
  }

  /// A value as it may stay on the screen after it was typed.
  func hidingSecrets(in value: String) -> String {
    if takesReceivers, let receiver = Receiver(value) { return receiver.description }
    return value.contains("://") ? SecretFilter(values: []).filter(value) : value
  }

  func field(with given: [String], current: [String]?) -> Field {
    let values = given.isEmpty ? [standard].compactMap(\.self) : given
    if form == .flag { return Field(name, label, .flag(!values.isEmpty), help: help) }
    if let switchWords, !values.isEmpty || isRequired {
      return Field(name, label, .flag(values == [switchWords.on]), help: help)
    }
    if !choices.isEmpty {
      let canBeEmpty = !isRequired && !repeats && current == nil && standard == nil
      let options = (canBeEmpty ? [Option("", words(for: []))] : []) + choices.map { Option($0, words(for: [$0])) }
      var choice = Choice(options, chosen: Set(values.isEmpty && canBeEmpty ? [""] : values), allowsSeveral: repeats)
      choice.isInline = !repeats && options.contains { choice.chosen.contains($0.id) }
      return Field(name, label, .choice(choice), help: help)
    }
    var text = TextField((repeats ? values.map(\.shellWord) : values).joined(separator: " "))
    text.isSelected = !repeats && current != nil
    var field = Field(
      name, label, .text(text), help: repeats ? help + " " + tr("Separate several with blanks.") : help,
      placeholder: example, path: path)
    field.emptyText = current?.isEmpty == false && emptyValue == nil && !mergesPairs ? tr("as before") : emptyText
    return field
  }

  func values(in field: Field) -> [String] {
    switch field.value {
    case .flag(let isOn): return switchWords.map { [isOn ? $0.on : $0.off] } ?? (isOn ? [""] : [])
    case .choice(let choice): return choices.filter(choice.chosen.contains)
    case .text:
      let text = field.text.trimmed
      if text.isEmpty { return [] }
      if text == emptyText, let emptyValue { return [emptyValue] }
      return (repeats ? CommandCall.split(text) : [text]).map(normalize)
    }
  }
}
