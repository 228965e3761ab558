internal import EaselContent
internal import EaselModel
internal import EaselPlans
internal import EaselSiteAPI
internal import EaselTerminal
internal import Synchronization

/// What the site's hosts are supplied from: the Kubernetes versions that are here, whose signature they bear, and what is on its way.
struct ContentScreen: ConsoleScreen {
  var title: String { tr("Content") }
  var tab: RootTab { .content }
  var keyMap: KeyMap { Self.keys }
  private var list = ObjectList<ContentVersion>(
    ContentVersion.columns, empty: tr("There is no content yet."), identity: { "\($0.version) \($0.arch)" })
  private var content: SiteContent?
  private var problem: EaselError?
  /// The folder whose index was read; it is read again when the folder changes.
  private var asked: String?
  private var folder: String?
  private var transfer: ContentTransfer?
  /// The trusted keys and the allowed sources, if there are any.
  private var trust: String?

  static let keys = KeyMap(
    "content",
    [
      Binding(
        "content.download", [.character("c")], tr("Download a Kubernetes version"), hint: tr("download"),
        group: tr("Content"), changes: true),
      Binding(
        "content.import", [.character("<")], tr("Import content from a stick or a folder"), hint: tr("import"),
        group: tr("Content"), changes: true),
      Binding(
        "content.halt", [.character("A")], tr("Stop the running transfer"), hint: tr("stop"), group: tr("Content")),
      Binding("content.files", [.character("*")], tr("All files, with their digests"), group: tr("Content")),
      Binding("content.again", [.character("r")], tr("Reload the index"), group: tr("Content")),
    ] + ObjectList<ContentVersion>.bindings)

  var isTyping: Bool { list.filter.isEditing }
  var isFiltering: Bool { list.filter.isEditing }
  private var isMoving: Bool { transfer?.isUnderWay == true }

  func offers(_ action: ActionID) -> Bool {
    switch action {
    case "content.download", "content.import": !isMoving
    case "content.halt": isMoving
    case "content.files": content != nil
    default: !action.rawValue.hasPrefix("list.") || !list.rows.isEmpty
    }
  }

  /// What the selected version lacks.
  var footnote: String? {
    guard let missing = list.selected?.missing, !missing.isEmpty else { return nil }
    return tr("missing: \(missing.joined(separator: ", "))")
  }

  var plainList: (any FilterableList)? {
    get { problem == nil ? list : nil }
    set { if let changed = newValue as? ObjectList<ContentVersion> { list = changed } }
  }

  mutating func begin(_ surroundings: Surroundings) -> [Request] {
    refresh(surroundings)
    let settings: [Request] = isMoving ? [] : [.send(GetContentSettings(), then: Reply.contentSettings)]
    guard asked != folder else { return settings }
    asked = folder
    return [.send(GetContent(), then: Reply.content)] + settings
  }

  mutating func refresh(_ surroundings: Surroundings) {
    guard let site = surroundings.site?.snapshot else { return }
    folder = surroundings.site?.details.content?.folder
    let before = transfer
    transfer = surroundings.environment.transfers.current.withLock { $0 }
    // What has come is in the index now.
    if before?.isUnderWay == true, !isMoving { asked = nil }
    list.update(content.map { ContentVersion.all(in: $0.index, site) } ?? [])
  }

  /// The folder has changed: read the new index.
  var wantsTicks: Bool { folder != asked || isMoving }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    switch reply {
    case .content(.success(let found)) where found.index.items.isEmpty && surroundings.site?.isSimulated == true:
      (content, problem) = (
        SiteContent(
          path: tr("simulated: these files do not exist"), index: .synthetic(versions: VersionCatalog.simulatedVersions)
        ), nil
      )
    case .content(.success(let found)): (content, problem) = (found, nil)
    case .content(.failure(let error)): (content, problem) = (nil, error)
    case .contentSettings(.success(let settings)):
      let (keys, sources) = (
        settings.trust.keys.map(\.name).joined(separator: ", "), (settings.trust.sources ?? []).joined(separator: ", ")
      )
      let parts =
        (keys.isEmpty ? [] : [tr("trusted keys: \(keys)")])
        + (sources.isEmpty ? [] : [tr("allowed sources: \(sources)")])
      trust = parts.isEmpty ? nil : parts.joined(separator: "; ")
    default: return []
    }
    refresh(surroundings)
    return []
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? { list.handle(key) ? [] : nil }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if list.perform(action) { return [] }
    switch action {
    case "open":
      guard let content, let version = list.selected else { return [] }
      return [.open(ContentFilesScreen(content, of: version))]
    case "content.files": return content.map { [.open(ContentFilesScreen($0))] } ?? []
    case "content.download", "content.import":
      if isMoving { return [.say(tr("a transfer is already running: A stops it"), isProblem: false)] }
      return [.open(action == "content.import" ? ContentImportScreen() : ContentDownloadScreen())]
    case "content.halt":
      surroundings.environment.transfers.current.withLock { $0?.isCancelled = true }
      return [.say(tr("stopped; repeat it to resume"), isProblem: false)]
    case "content.again":
      asked = nil
      return begin(surroundings)
    default: return []
    }
  }

  mutating func unwind() -> Bool { list.clearFilter() }
  mutating func paste(_ text: String) { list.filter.paste(text) }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] {
    list.handle(mouse) == nil ? [] : perform("open", surroundings)
  }

  private var head: String {
    guard let content else { return tr("Reading the index ...") }
    let bytes = Words.bytes(content.index.items.reduce(Int64(0)) { $0 + $1.size })
    if content.index.items.isEmpty { return content.path }
    return "\(content.path)  \(bytes)  \(content.signer.map { tr("signed by \($0)") } ?? tr("not signed"))"
  }

  /// What is on its way, or what became of it.
  private var news: Span? {
    guard let transfer else { return nil }
    switch transfer.end {
    case nil: return Span("\(transfer.title): \(transfer.line)", .info)
    case .success(let summary): return Span(summary, .ok)
    case .failure(let error): return Span("\(transfer.title): \(error.description)", .critical)
    }
  }

  /// Where nothing is here: how something comes here.
  private func advice(_ surroundings: Surroundings) -> String? {
    guard content != nil, list.rows.isEmpty, !isMoving, list.filter.text.isEmpty else { return nil }
    return surroundings.isReadOnly
      ? tr("Easel downloads what a cluster needs when you create it.")
      : tr(
        "Easel downloads what a cluster needs when you create it. Press c to download it earlier, or < to import it.")
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    if let problem {
      _ = canvas.part(canvas.bounds.inset(horizontal: 2)).paragraph(problem.description, .critical)
      return
    }
    canvas.text(head, x: 1, .muted)
    var row = 1
    if let trust { row += canvas.part(canvas.bounds.inset(horizontal: 1)).paragraph(trust, y: row, .muted) }
    if let news { row += canvas.part(canvas.bounds.inset(horizontal: 1)).paragraph(news.text, y: row, news.style) }
    list.draw(on: canvas.part(Rect(y: row, width: canvas.width, height: canvas.height - row)))
    if let advice = advice(surroundings) {
      _ = canvas.part(canvas.bounds.inset(horizontal: 2)).paragraph(advice, y: row + 3)
    }
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    if let problem { return [PlainLine(problem.description)] }
    return [head, trust, news?.text, advice(surroundings)].compactMap { $0 }.map { PlainLine($0) } + list.lines()
  }
}
