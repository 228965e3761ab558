internal import EaselModel
internal import EaselTerminal

/// Shows a new recovery key until the user has saved it or typed its last group. Only then does the site begin to use the key.
struct RecoveryKeyPage {
  static let fileName = "easel-recovery-key.txt"

  let key: Secret
  var form = Form([
    Field(
      "group", tr("Type its last group"), .text(TextField(limit: 40)),
      help: tr("Write the key down, or put it into a password manager. Then type its last four characters from there.")),
    Field(
      "file", tr("Or save it as"), .text(TextField()),
      help: tr("A new file that only you can read. Enter in the empty field lets you choose a stick or a folder."),
      placeholder: "/media/stick/" + fileName, path: .newFile(fileName)),
  ])

  var isConfirmed: Bool {
    // As a restore reads it.
    let typed = form.text(of: "group").trimmed.uppercased().map { $0 == "O" ? "0" : "IL".contains($0) ? "1" : $0 }
    return key.text.split(separator: "-").last?.elementsEqual(typed) == true
  }

  private var warning: String { tr("No copy can be restored without this key, and it is shown only now.") }
  private var advice: String {
    tr("Keep it away from this site. The site begins to use it when you have confirmed or saved it.")
  }

  var plainText: String { [tr("Your recovery key") + ": " + key.text, warning, advice].joined(separator: "\n  ") }

  /// Writes the key to the file in the form, or asks for one.
  mutating func save() -> [Request] {
    let path = form.text(of: "file").trimmed
    guard path.isEmpty else { return [saving(to: path)] }
    guard form.text(of: "group").isEmpty || form.focused?.id == "file" else {
      form.setError(tr("that is not the last group of the key"), for: "group")
      return []
    }
    form.focus(on: "file")
    let hint = Request.say(tr("Enter saves the key there"), isProblem: false)
    return [.open(FilePicker(.newFile(Self.fileName), title: tr("Save the recovery key")) { [.fill($0), hint] })]
  }

  private func saving(to path: String) -> Request {
    .run(
      { [key] environment in
        let files = environment.files
        let file = files.absolute(path)
        let note = try files.using([file], writes: true) { try files.write(Secret(key.text + "\n"), to: file) }.note
        return tr("The recovery key is in \(file). Keep that file away from this site.") + note.prefixed(" ")
      }, then: Reply.recoveryKeySaved)
  }

  mutating func draw(on canvas: Canvas) {
    let body = canvas.part(Rect(x: 1, width: canvas.width - 2, height: canvas.height))
    let boxWidth = key.text.count + 8
    var row = 0
    if body.height >= 16, body.width >= boxWidth + 2 {
      body.text(tr("Your recovery key"), .heading)
      body.part(Rect(x: 2, y: 2, width: boxWidth, height: 3)).box(.warning)
      body.text(key.text, x: 6, y: 3, Style(.accent, .bold))
      row = body.paragraph(advice, x: 2, y: body.paragraph(warning, x: 2, y: 6, .warning)) + 1
    } else {
      row = body.paragraph(warning, y: body.paragraph(key.text, .accent), .warning)
    }
    form.draw(below: row, saying: "", isProblem: false, most: 0, on: canvas)
  }
}

extension ConsoleApp {
  /// Handles a key or a click. If that would close the page of a recovery key, or quit, it asks first.
  mutating func guardingRecoveryKey(_ handle: (inout ConsoleApp) -> [ConsoleEffect]) -> [ConsoleEffect] {
    guard question == nil,
      let index = stack.firstIndex(where: {
        $0.screen.isFlow && ($0.screen as? CommandScreen)?.showsRecoveryKey == true
      }),
      let session = (stack[index].screen as? CommandScreen)?.session
    else { return handle(&self) }
    let before = Array(stack[...index])
    let effects = handle(&self)
    let quit = effects.first { if case .quit = $0 { true } else { false } }
    guard quit != nil || !stack.contains(where: { $0.number == before[index].number }) else { return effects }
    stack = before
    let dialog = Dialog(
      tr("Leave without the recovery key?"),
      body: [
        [Span(tr("You have neither saved nor confirmed it, and it will not be shown again."), .warning)],
        [Span(tr("The site will not use this key, and its settings stay as they were."))], [],
      ], confirm: tr("Discard the key"), cancel: tr("Stay"))
    let cancel = Request.perform { _ in
      session.cancel()
      return .commandProgressed
    }
    let leave: [Request] = quit.map { [.effect($0)] } ?? [.back, .say(tr("nothing was changed"), isProblem: false)]
    return run([.ask(dialog, [cancel] + leave)], from: before[index].number)
  }
}
