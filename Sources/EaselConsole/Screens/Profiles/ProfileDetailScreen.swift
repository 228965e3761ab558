internal import EaselModel
internal import EaselTerminal

/// A version of a profile: its layers, where each version is used, and its definition.
struct ProfileDetailScreen: ConsoleScreen {
  private enum Tab: CaseIterable { case layers, yaml }

  private let name: String
  private var open = Tab.layers
  private var profile: Profile?
  private var lines: [[Span]] = []
  private var pager = PagerState(wraps: true)

  /// - Parameter name: with the version.
  init(_ name: String) { self.name = name }

  var title: String { profile.map { "\($0.stack) \($0.spec.version)" } ?? name }
  var tab: RootTab { .profiles }
  var keyMap: KeyMap { Self.keys }
  var subject: Subject? { Subject(kind: .profile, name: name) }
  var tabs: (titles: [String], selected: Int)? { ([tr("Layers"), tr("YAML")], open == .layers ? 0 : 1) }

  static let keys = KeyMap(
    "profile",
    [
      Binding("page.pager", [.character("p")], tr("Open the page in $PAGER"), group: tr("Profile"))
    ])

  mutating func openTab(_ index: Int, _ surroundings: Surroundings) {
    guard Tab.allCases.indices.contains(index) else { return }
    open = Tab.allCases[index]
    pager = PagerState(wraps: true)
  }

  mutating func refresh(_ surroundings: Surroundings) {
    guard let site = surroundings.site else { return }
    profile = site.snapshot.profiles.first(named: name)
    guard let profile else { return }
    switch open {
    case .layers: lines = ProfilePage.lines(profile, site)
    case .yaml: lines = Pager(text: surroundings.files.manifest(of: Record(profile))).lines
    }
  }

  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? {
    if key == .left, pager.left == 0 { return nil }
    return pager.handle(key) ? [] : nil
  }

  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] { scroll(mouse, surroundings) }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard action == "page.pager" else { return [] }
    return External.show(lines.map(\.plainText).joined(separator: "\n"), named: "\(name).txt", surroundings)
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    guard profile != nil else {
      _ = canvas.part(canvas.bounds.inset(horizontal: 2)).paragraph(tr("The profile \(name) no longer exists."), .muted)
      return
    }
    Pager(lines).draw(&pager, on: canvas.part(Rect(x: 1, width: canvas.width - 1, height: canvas.height)))
  }

  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] { lines.map { PlainLine($0.plainText) } }
}
