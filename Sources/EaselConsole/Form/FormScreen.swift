internal import EaselModel
internal import EaselTerminal
import FoundationEssentials

/// A page with a single form: keys and pasted text go to its fields, and Enter on the last one continues.
protocol FormScreen: ConsoleScreen {
  var form: Form { get set }
  /// Validates the fields after a change.
  mutating func validate()
  /// The field lost the focus or changed: from now on it may be marked as required.
  mutating func touch(_ field: String)
  /// The name of the saved draft; nil if there is too little to save.
  var draftName: String? { get }
}

extension FormScreen {
  var keyMap: KeyMap { FormKeys.keys }
  var isTyping: Bool { true }
  var plainForm: Form? { form }
  var isFlow: Bool { true }
  var draftName: String? { nil }
  mutating func touch(_ field: String) {}

  var draft: (name: String, text: String?)? {
    guard let draftName else { return nil }
    let typed = form.kept
    guard !typed.isEmpty, let data = try? JSONEncoder().encode(typed) else { return (draftName, nil) }
    return (draftName, String(decoding: data, as: UTF8.self))
  }

  /// Restores the saved draft.
  ///
  /// - Returns: whether there was one.
  mutating func restore(_ kept: (String) -> String?) -> Bool {
    guard let text = draftName.flatMap(kept),
      let typed = try? [String: String](json: Array(text.utf8))
    else { return false }
    form.take(typed)
    return !form.typed.isEmpty
  }

  func hint(_ action: ActionID) -> String? {
    action == "form.clear" && form.canGoBack ? tr("restore") : nil
  }

  func offers(_ action: ActionID) -> Bool { action != "form.clear" || form.canStartOver }

  /// Clears the form, or restores it after that.
  mutating func startOver() -> [Request] {
    let brings = form.canGoBack
    form.startOver()
    validate()
    return Self.begun(brings)
  }

  static func begun(_ brings: Bool) -> [Request] {
    [
      .say(
        brings ? tr("your earlier input is restored") : tr("started over; the same key restores your input"),
        isProblem: false)
    ]
  }

  func left(_ surroundings: Surroundings) -> [Request] {
    draft?.text == nil ? [] : [.say(tr("your input is kept for the next time"), isProblem: false)]
  }

  /// Enter does not leave an invalid text field, because the next input would go to another field. Returns the error;
  /// nil if there is none, or for other keys.
  mutating func staying(_ key: Key) -> [Request]? {
    guard key == .enter, form.takesText, form.focused?.suggestions.hasFocus != true, let focused = form.focused?.id
    else { return nil }
    touch(focused)
    validate()
    return form[focused]?.error.map { [.say($0, isProblem: true)] }
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    if let wrong = staying(key) { return wrong }
    let focused = form.focused?.id
    switch form.handle(key) {
    case .unused: return nil
    case .submitted: return perform("form.next", surroundings)
    case .changed, .moved:
      if let focused { touch(focused) }
      validate()
    }
    return []
  }

  mutating func paste(_ text: String) {
    _ = form.paste(text)
    validate()
  }
}
