internal import EaselModel
internal import EaselTerminal

/// The files of a profile's folder: each opens in the user's editor, and the folder is then added to the site.
struct ProfileFolderScreen: ConsoleScreen {
  private let folder: CreatedProfileFolder
  private var list = ObjectList<String>(
    [ListColumn(Column("file", tr("FILE"), min: 20, ideal: 40, flex: 1)) { TableCell($0) }], empty: "", identity: { $0 }
  )

  init(_ folder: CreatedProfileFolder) {
    self.folder = folder
    list.update(folder.files, serial: 0)
  }

  var title: String { tr("Edit the profile") }
  var tab: RootTab { .profiles }
  var keyMap: KeyMap { Self.keys }
  var isFlow: Bool { true }
  var plainIntro: String? { ([intro] + folder.notes).joined(separator: "\n") }
  private var intro: String { tr("It is in \(folder.path). Edit what you need, then add it to the site.") }

  static let keys = KeyMap(
    "profile-folder",
    [
      Binding(
        "open", [.enter, .character("e")], tr("Edit the file in $EDITOR"), hint: tr("edit"), group: tr("Profile")),
      Binding(
        "profile.add", [.character("c")], tr("Check the folder and add it to the site"), hint: tr("add to the site"),
        group: tr("Profile"), changes: true),
    ])

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? { list.handle(key) ? [] : nil }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "profile.add" { return [.open(ApplyScreen(folder.path, importsProfile: true))] }
    guard action == "open", let file = list.selected else { return [] }
    let environment = surroundings.environment
    guard environment.hasTerminal else { return [.say(External.needsTerminal("$EDITOR"), isProblem: true)] }
    guard !environment.editor.isEmpty else {
      return [.say(tr("no editor is set: set $VISUAL or $EDITOR"), isProblem: true)]
    }
    return [.runProgram(environment.editor + ["\(folder.path)/\(file)"])]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .ran(let status) = reply, status != 0 else { return [] }
    return [
      .say(
        tr("\(External.program(of: surroundings.environment.editor) ?? "") exited with status \(status)"),
        isProblem: true)
    ]
  }

  func left(_ surroundings: Surroundings) -> [Request] {
    [.say(tr("the folder stays: \(folder.path)"), isProblem: false)]
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    let width = max(1, canvas.width - 2)
    let lines =
      CellText.wrap(intro, width: width).map { ($0, Style.plain) }
      + folder.notes.flatMap { CellText.wrap($0, width: width) }.map { ($0, Style.muted) }
    let shown = lines.prefix(canvas.height / 2)
    for (row, line) in shown.enumerated() { canvas.text(line.0, x: 1, y: row, line.1) }
    list.draw(
      on: canvas.part(
        Rect(x: 0, y: shown.count + 1, width: canvas.width, height: max(0, canvas.height - shown.count - 1))))
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] { list.lines() }

  var plainList: (any FilterableList)? {
    get { list }
    set { if let changed = newValue as? ObjectList<String> { list = changed } }
  }
}
