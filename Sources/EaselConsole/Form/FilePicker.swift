internal import EaselAppliance
internal import EaselModel
internal import EaselTerminal

/// Chooses a path on a stick or in a folder, to save to or to load from.
struct FilePicker: ConsoleScreen {
  private struct Row {
    enum Target { case choose(String), enter(String?) }
    var name: String
    var detail = ""
    var target: Target
  }

  let title: String
  var tab: RootTab { .settings }
  private let use: PathUse
  private let then: (String) -> [Request]
  /// Nil while the sticks and folders to start from are listed.
  private var folder: String?
  private var sticks: [Stick] = []
  private var list = ObjectList<Row>(
    [
      ListColumn(Column("name", tr("NAME"), min: 16, ideal: 40, flex: 1, truncate: .middle)) { TableCell($0.name) },
      ListColumn(Column("what", "", min: 8, ideal: 30, flex: 1, drop: 1)) { TableCell($0.detail, .muted) },
    ], empty: "", identity: \.name)
  /// Set while the path is typed.
  private var typed: Form?
  private var polling = Polling()
  private var problem: EaselError?

  /// - Parameter then: runs with the absolute path, after the picker has closed.
  init(_ use: PathUse, title: String, then: @escaping (String) -> [Request]) {
    (self.use, self.title, self.then) = (use, title, then)
  }

  var keyMap: KeyMap { typed == nil ? Self.keys : FormKeys.keys }
  var isTyping: Bool { typed != nil || list.filter.isEditing }
  var isFiltering: Bool { list.filter.isEditing }
  var plainForm: Form? { typed }
  var steps: FormSteps { .only(tr("continue")) }
  var isFlow: Bool { true }
  /// A stick may be inserted at any time.
  var wantsTicks: Bool { folder == nil && typed == nil }

  static let keys = KeyMap(
    "picker",
    [
      Binding("open", [.enter], tr("Open the folder, or choose the file"), hint: tr("choose"), group: tr("Files")),
      Binding("picker.edit", [.character("e")], tr("Type the path"), hint: tr("type the path"), group: tr("Files")),
    ] + ObjectList<Row>.bindings)

  private var newName: String? { if case .newFile(let name) = use { name } else { nil } }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    wantsTicks && polling.isDue() ? [.run({ try $0.files.sticks() }, then: Reply.sticks)] : []
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    switch reply {
    case .sticks(let result):
      polling.end(pause: 3)
      let found = (try? result.get()) ?? []
      defer { sticks = found }
      guard folder == nil else { break }
      let folders = [(".", tr("the current folder")), ("~", tr("your home folder"))].map {
        (surroundings.files.absolute($0).trimmingDot, $1)
      }
      list.update(
        found.map { Row(name: $0.label, detail: tr("stick, \(Words.bytes($0.bytes))"), target: .enter($0.folder)) }
          + folders.prefix(folders[0].0 == folders[1].0 ? 1 : 2).filter { $0.0.count > 1 }.map {
            Row(name: $0, detail: $1, target: .enter($0))
          })
      // A stick that has just appeared is what the user wants.
      if found != sticks { list.table.scroll.selected = found.firstIndex { !sticks.contains($0) } ?? 0 }
    case .entries(.success(let names), let path):
      (folder, problem) = (path, nil)
      _ = list.clearFilter()
      list.update(rows(names, in: path))
      list.table.scroll.selected = 0
    case .entries(.failure(let error), _): problem = error
    default: break
    }
    return []
  }

  private func rows(_ names: [String], in folder: String) -> [Row] {
    let prefix = folder == "/" ? folder : folder + "/"
    // Nothing is overwritten.
    let free = newName.flatMap { name in
      (1...).lazy.map { $0 == 1 ? name : "\($0)-\(name)" }.first { !names.contains($0) && !names.contains($0 + "/") }
    }
    let here =
      free.map { Row(name: tr("Save here"), detail: tr("as \($0)"), target: .choose(prefix + $0)) }
      ?? Row(name: tr("Use this folder"), target: .choose(folder))
    let parent =
      folder == "/" || sticks.contains { $0.folder == folder }
      ? nil : "/" + folder.split(separator: "/").dropLast().joined(separator: "/")
    return [here, Row(name: "../", target: .enter(parent))]
      + names.filter { $0.hasSuffix("/") }.map { Row(name: $0, target: .enter(prefix + $0.dropLast())) }
      + names.filter { !$0.hasSuffix("/") && use == .input }.map { Row(name: $0, target: .choose(prefix + $0)) }
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    switch typed?.handle(key) {
    case nil: list.handle(key) ? [] : nil
    case .unused?: nil
    case .submitted?: perform("form.next", surroundings)
    default: []
    }
  }

  mutating func paste(_ text: String) { if typed?.paste(text) == nil { list.filter.paste(text) } }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if list.perform(action) { return [] }
    switch (action, list.selected?.target) {
    case ("open", .choose(let path)?): return [.back] + then(path)
    case ("open", .enter(let path?)?): return [.run({ try $0.files.entries(of: path) }) { .entries($0, of: path) }]
    case ("open", .enter(nil)?):
      folder = nil
      polling.hurry()
      return begin(surroundings) + [.effect(.startTimer("tick", after: .seconds(1)))]
    case ("picker.edit", _):
      let start = (folder.map { $0 + "/" } ?? "") + (newName ?? "")
      typed = Form([
        Field(
          "path", tr("Path"), .text(TextField(start, limit: 4096)),
          help: tr("On this machine. Esc returns to the list."))
      ])
    case ("form.next", _):
      guard let path = typed?.text(of: "path").trimmed, !path.isEmpty else {
        return [.say(tr("enter a path"), isProblem: true)]
      }
      return [.back] + then(surroundings.files.absolute(path))
    default: break
    }
    return []
  }

  mutating func unwind() -> Bool {
    typed.take() != nil || list.clearFilter()
  }

  private var head: String {
    if let folder { return folder }
    return (newName == nil && use == .input ? tr("Load from where?") : tr("Save to where?"))
      + (sticks.isEmpty ? "  " + tr("A stick appears here when it is ready.") : "")
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    canvas.text(
      problem?.description ?? head, x: 1, problem == nil ? .heading : .critical,
      truncate: folder == nil ? .end : .middle)
    guard typed?.draw(below: 2, saying: "", isProblem: false, most: 0, on: canvas) == nil else { return }
    list.draw(on: canvas.part(Rect(y: 1, width: canvas.width, height: canvas.height - 1)))
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    [PlainLine(problem?.description ?? head)] + list.lines()
  }

  var plainList: (any FilterableList)? {
    get { typed == nil ? list : nil }
    set { if let changed = newValue as? ObjectList<Row> { list = changed } }
  }
}

extension String {
  fileprivate var trimmingDot: String { hasSuffix("/.") ? String(dropLast(2)) : self }
}
