internal import EaselModel
internal import EaselPlans
internal import EaselSiteAPI
internal import EaselTerminal

/// The files of the site's content, and whether they are what the index says.
struct ContentFilesScreen: ConsoleScreen {
  private let content: SiteContent
  private let items: [ContentIndex.Item]
  let title: String
  var tab: RootTab { .content }
  var keyMap: KeyMap { Self.keys }
  private var list = ObjectList<ContentRow>(
    ContentRow.columns, empty: tr("The index is empty."), identity: { $0.item.path })
  private var marks = ContentMarks()
  /// What is still to be read, the next one last; nil while nothing is verified.
  private var queue: [ContentIndex.Item]?

  /// - Parameter version: the one whose files are shown; nil for all files.
  init(_ content: SiteContent, of version: ContentVersion? = nil) {
    self.content = content
    items = version.map(\.items) ?? content.index.items
    title = version.map { tr("Files of \($0.version.description)") } ?? tr("Files")
  }

  static let keys = KeyMap(
    "content-files",
    [
      Binding(
        "content.verify", [.character("C")], tr("Verify the digest of every file"), hint: tr("verify"),
        group: tr("Content")),
      Binding("content.stop", [.character("A")], tr("Stop comparing"), group: tr("Content")),
    ] + ObjectList<ContentRow>.bindings)

  var isTyping: Bool { list.filter.isEditing }
  var isFiltering: Bool { list.filter.isEditing }

  func offers(_ action: ActionID) -> Bool {
    switch action {
    case "content.verify": queue == nil
    case "content.stop": queue != nil
    default: !action.rawValue.hasPrefix("list.") || !list.rows.isEmpty
    }
  }

  var plainList: (any FilterableList)? {
    get { list }
    set { if let changed = newValue as? ObjectList<ContentRow> { list = changed } }
  }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    marks = ContentMarks(text: surroundings.files.draft(named: ContentMarks.key))
    update()
    return []
  }

  private mutating func update() { list.update(items.map { ContentRow(item: $0, verified: marks[$0]) }) }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .verified(let item, let error) = reply else { return [] }
    marks.note(item, at: surroundings.site?.now ?? .zero, error: error)
    update()
    return next(surroundings)
  }

  private mutating func next(_ surroundings: Surroundings) -> [Request] {
    guard var left = queue else { return [] }
    guard let item = left.popLast() else {
      queue = nil
      surroundings.files.saveDraft(marks.text, named: ContentMarks.key)
      let wrong = items.filter { marks[$0]?.problem != nil }.count
      return [
        .say(
          wrong == 0
            ? tr("all files match the index")
            : tr(wrong, one: "\(wrong) file does not match the index", other: "\(wrong) files do not match the index"),
          isProblem: wrong > 0)
      ]
    }
    queue = left

    return [
      .send(VerifyContentFile(path: item.path)) { result in
        do { _ = try result.get() } catch { return .verified(item, EaselError(wrapping: error)) }
        return .verified(item, nil)
      }
    ]
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? { list.handle(key) ? [] : nil }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if list.perform(action) { return [] }
    switch action {
    case "open":
      return list.selected.map { [.say("sha256 \($0.item.sha256)  \($0.item.path)", isProblem: false)] } ?? []
    case "content.verify":
      guard content.path.hasPrefix("/") || surroundings.site?.isSimulated != true else {
        return [.say(content.path, isProblem: false)]
      }
      guard queue == nil else { return [.say(tr("the files are already being verified"), isProblem: false)] }
      queue = items.reversed()
      return next(surroundings)
    case "content.stop":
      queue = nil
      return [.say(tr("stopped"), isProblem: false)]
    default: return []
    }
  }

  mutating func unwind() -> Bool { list.clearFilter() }
  mutating func paste(_ text: String) { list.filter.paste(text) }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] {
    list.handle(mouse) == nil ? [] : perform("open", surroundings)
  }

  private var head: String {
    let bytes = Words.bytes(items.reduce(Int64(0)) { $0 + $1.size })
    let count = tr(items.count, one: "\(items.count) file", other: "\(items.count) files")
    guard let queue else { return "\(count), \(bytes)" }
    return tr("\(count), \(bytes); comparing number \(items.count - queue.count) of \(items.count)")
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    canvas.text(head, x: 1, queue == nil ? .muted : .info)
    list.draw(on: canvas.part(Rect(y: 1, width: canvas.width, height: canvas.height - 1)))
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] { [PlainLine(head)] + list.lines() }
}
