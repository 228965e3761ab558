/// A form: a list of fields, one of which has the focus.
package struct Form: Sendable {
  /// In tab order.
  package var fields: [Field]
  /// The index of the focused field.
  package private(set) var focus: Int
  private var top = 0
  private let beginning: [FieldValue]
  /// The input before it was cleared.
  private var setAside: [String: String] = [:]

  package init(_ fields: [Field]) {
    self.fields = fields
    focus = 0
    beginning = fields.map(\.value)
  }

  /// The changed values by field.
  package var typed: [String: String] {
    var typed: [String: String] = [:]
    for (field, value) in zip(fields, beginning) {
      var before = field
      before.value = value
      if field.typed != before.typed { typed[field.id] = field.typed }
    }
    return typed
  }

  /// The draft to save: the input, or the input before it was cleared.
  package var kept: [String: String] { typed.isEmpty ? setAside : typed }

  /// Whether `startOver` would bring back what was typed before.
  package var canGoBack: Bool { !setAside.isEmpty }

  /// Whether `startOver` would change something.
  package var canStartOver: Bool { !kept.isEmpty }

  /// Clears the input; called again, restores it.
  package mutating func startOver() {
    let other = setAside
    setAside = typed
    for index in fields.indices { fields[index].value = beginning[index] }
    take(other)
    focus = 0
  }

  /// Restores a draft; unknown fields are skipped.
  package mutating func take(_ typed: [String: String]) {
    for index in fields.indices {
      guard let text = typed[fields[index].id] else { continue }
      switch fields[index].value {
      case .text(var field):
        field.set(text)
        fields[index].value = .text(field)
      case .flag: fields[index].value = .flag(text == "yes")
      case .choice(var choice):
        let known = Set(text.split(separator: ",").map(String.init)).intersection(choice.options.map(\.id))
        // A single choice must keep a value.
        if known.isEmpty, !choice.allowsSeveral { continue }
        choice.chosen = known
        choice.loseFocus()
        fields[index].value = .choice(choice)
      }
    }
  }

  /// The effect of a key.
  package enum Outcome: Sendable {
    /// A value has changed: validate again.
    case changed
    case moved
    /// Enter on the last field.
    case submitted
    case unused
  }

  /// The field of an identity; nil when there is none.
  package subscript(id: String) -> Field? {
    get { fields.first { $0.id == id } }
    set {
      guard let newValue, let index = fields.firstIndex(where: { $0.id == id }) else { return }
      fields[index] = newValue
    }
  }

  /// The text of a field; empty when there is no such field.
  package func text(of id: String) -> String { self[id]?.text ?? "" }

  /// Sets or clears the error of a field.
  package mutating func setError(_ error: String?, for id: String) { self[id]?.error = error }

  /// Whether no field has an error.
  package var isValid: Bool { fields.allSatisfy { $0.error == nil } }
  /// The focused field.
  package var focused: Field? { fields.indices.contains(focus) ? fields[focus] : nil }
  /// Whether the focused field accepts characters.
  package var takesText: Bool { focused?.takesText ?? false }

  /// Gives the focus to a field, for example the first one with an error.
  package mutating func focus(on id: String) { focus = fields.firstIndex { $0.id == id } ?? focus }

  /// Tab and Shift-Tab cycle, Up and Down move (unless the field uses them), Enter continues and submits at the end.
  /// Moving changes no value. Enter on an entry of a list that the user has moved to chooses it, and never submits it unseen.
  package mutating func handle(_ key: Key) -> Outcome {
    guard fields.indices.contains(focus) else { return key == .enter ? .submitted : .unused }
    switch key {
    case .tab: return move(focus == fields.count - 1 ? -focus : 1)
    case .backTab: return move(focus == 0 ? fields.count - 1 : -1)
    case .enter:
      if fields[focus].accept() {
        _ = move(1)
        return .changed
      }
      return focus == fields.count - 1 ? .submitted : move(1)
    default: break
    }
    switch fields[focus].value {
    case .text(var field):
      if key == .up || key == .down {
        let step = key == .up ? -1 : 1
        return fields[focus].suggestions.move(step) ? .moved : move(step)
      }
      if key == .space, fields[focus].suggestions.hasFocus {
        field.set(fields[focus].suggestions.take(into: field.text, toggles: true))
        fields[focus].value = .text(field)
        return .changed
      }
      let before = field.text
      if before.isEmpty, key == .end || key == .right {
        // Fills in the default, for editing.
        field.set(fields[focus].standard)
      } else if !field.handle(key) {
        return .unused
      }
      if field.text != before { fields[focus].suggestions.narrow(to: field.text) }
      fields[focus].value = .text(field)
      return .changed
    case .flag(let on):
      if key == .up { return move(-1) }
      if key == .down { return move(1) }
      guard key == .space || key == .left || key == .right else { return .unused }
      fields[focus].value = .flag(!on)
      return .changed
    case .choice(var choice):
      let before = choice.scroll.selected
      if key == .up, choice.isInline || before == 0 { return move(-1) }
      if key == .down, choice.isInline || before >= choice.options.count - 1 { return move(1) }
      guard choice.handle(key) else { return .unused }
      fields[focus].value = .choice(choice)
      return .changed
    }
  }

  /// Pastes text into the focused text field.
  package mutating func paste(_ text: String) -> Outcome {
    guard fields.indices.contains(focus), case .text(var field) = fields[focus].value else { return .unused }
    field.paste(text)
    fields[focus].suggestions.narrow(to: field.text)
    fields[focus].value = .text(field)
    return .changed
  }

  private mutating func move(_ step: Int) -> Outcome {
    let next = focus + step
    guard fields.indices.contains(next) else { return .moved }
    fields[focus].loseFocus()
    focus = next
    return .moved
  }

  /// Draws the fields with labels on the left (above if it is narrow), remarks below the values, and the help of the
  /// focused field below the fields.
  package mutating func draw(on canvas: Canvas) {
    let help = focused.map { [$0.help, $0.keyHelp].filter { !$0.isEmpty }.joined(separator: " ") } ?? ""
    let helpLines = CellText.wrap(help, width: max(1, min(canvas.width - 2, 100))).prefix(
      canvas.height > 8 ? canvas.height / 6 + 2 : 0)
    let body = canvas.part(Rect(width: canvas.width, height: canvas.height - helpLines.count))
    // The mark of a choice needs room beside its label.
    let choices = fields.filter { if case .choice = $0.value { true } else { false } }
    let widest = max(CellText.widest(of: fields.map(\.label)), CellText.widest(of: choices.map(\.label)) + 1)
    let labels = min(widest + 3, canvas.width / 2)
    let narrow = canvas.width < 50
    let indent = narrow ? 4 : labels + 1
    let remarks = fields.map { $0.remarks(width: canvas.width - indent) }
    let label = narrow ? 1 : 0
    let rows = rows(in: body.height - label, besides: remarks.reduce(label * (fields.count - 1)) { $0 + $1.count })
    var starts: [Int] = []
    var row = 0
    for index in fields.indices {
      starts.append(row)
      row += rows[index] + label + remarks[index].count
    }
    starts.append(row)
    if fields.indices.contains(focus) {
      if starts[focus] < top { top = starts[focus] }
      if starts[focus + 1] > top + body.height { top = starts[focus + 1] - body.height }
      top = max(0, min(top, max(0, row - body.height)))
    }
    let isLong = row > body.height
    for index in fields.indices {
      let height = starts[index + 1] - starts[index]
      drawField(
        index, rows: rows[index], labels: narrow ? 0 : labels, remarks: remarks[index],
        on: body.part(Rect(y: starts[index] - top, width: canvas.width - (isLong ? 2 : 0), height: height)))
    }
    body.scrollBar(first: top, visible: body.height, count: row, y: 0, height: body.height)
    if isLong, top + body.height < row { body.put(.down, x: canvas.width - 1, y: body.height - 1, .accent) }
    if isLong, top > 0 { body.put(.up, x: canvas.width - 1, y: 0, .accent) }
    for (index, line) in helpLines.enumerated() {
      canvas.text(line, x: 2, y: min(row + 1, body.height) + index, .muted)
    }
  }

  /// The rows of each value: a list has 8, plus unused rows of the page, but not more than it needs.
  private func rows(in height: Int, besides other: Int) -> [Int] {
    let needed = fields.indices.map { fields[$0].rows(hasFocus: $0 == focus) }
    var rows = needed.map { min($0, 8, max(1, height)) }
    var spare = rows.reduce(height - other, -)
    for index in rows.indices where spare > 0 {
      let more = min(spare, needed[index] - rows[index])
      rows[index] += more
      spare -= more
    }
    return rows
  }

  private mutating func drawField(_ index: Int, rows: Int, labels: Int, remarks: [Span], on canvas: Canvas) {
    let field = fields[index]
    let hasFocus = index == focus
    if hasFocus { canvas.put(.selected, x: 0, y: 0, .selection) }
    var spans = [Span(field.label, hasFocus ? .heading : .plain)]
    if field.isPermanent, labels == 0 { spans.append(Span(tr(" (permanent)"), .warning)) }
    canvas.spans(spans, x: 2, width: labels == 0 ? canvas.width - 2 : labels - 2)
    let y = labels == 0 ? 1 : 0
    let x = labels == 0 ? 4 : labels + 1
    let note = labels > 0 && field.isPermanent ? 12 : 0
    let width = max(0, canvas.width - x - note)
    switch field.value {
    case .text(let text):
      text.draw(x: x, y: y, width: min(width, 60), hasFocus: hasFocus, placeholder: field.hint, on: canvas)
      if rows > 1 {
        fields[index].suggestions.draw(on: canvas.part(Rect(x: x - 2, y: y + 1, width: width + 2, height: rows - 1)))
      }
    case .flag(let on): canvas.text(on ? tr("[x] yes") : tr("[ ] no"), x: x, y: y, hasFocus ? .selection : .plain)
    case .choice(var choice):
      choice.draw(hasFocus: hasFocus, on: canvas.part(Rect(x: x - 2, y: y, width: width + 2, height: rows)))
      fields[index].value = .choice(choice)
    }
    if note > 0 { canvas.text(tr("permanent"), x: x + min(width, 60) + 2, y: y, .warning) }
    for (line, remark) in remarks.enumerated() { canvas.spans([remark], x: x, y: y + rows + line) }
  }
}
