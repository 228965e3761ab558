/// A palette is a menu with groups that is filtered by typing.
extension Menu {
  package struct Search: Sendable {
    static let maxLength = 60

    package internal(set) var text = ""
    let all: [Item]
    let fallbacks: [Item]
    /// The fallbacks are not about what the title names.
    var showsFallbacks = false
    let placeholder: String
    let noMatch: String
  }

  /// - Parameters:
  ///   - fallbacks: searched only if none of the items matches.
  ///   - placeholder: shown until something is typed.
  ///   - noMatch: shown in place of an empty list.
  package static func palette(
    _ title: String, _ items: [Item], fallbacks: [Item] = [], placeholder: String, noMatch: String
  ) -> Menu {
    var menu = Menu(title, items)
    menu.search = Search(all: items, fallbacks: fallbacks, placeholder: placeholder, noMatch: noMatch)
    return menu
  }

  /// Other words for the names of actions.
  private static let synonyms: [Substring: [String]] = [
    "delete": ["remove"], "remove": ["delete"], "scale": ["add", "workers", "nodes"], "upgrade": ["update"],
  ]

  /// Appends to the filter of a palette.
  package mutating func paste(_ text: String) {
    let words = text.prefix(Search.maxLength).split(whereSeparator: \.isWhitespace)
    filter(by: (search?.text ?? "") + words.joined(separator: " "))
  }

  /// Returns false for a key that does not edit the filter.
  mutating func edit(_ key: Key) -> Bool {
    let text = search?.text ?? ""
    if let character = key.typed {
      filter(by: text + String(character))
    } else if key == .backspace {
      filter(by: String(text.dropLast()))
    } else if key == .control("u") {
      filter(by: "")
    } else {
      return false
    }
    return true
  }

  /// Keeps the items that have all words, in their order. An item's own key finds and selects it too.
  private mutating func filter(by text: String) {
    guard let all = search?.all else { return }
    let text = String(text.prefix(Search.maxLength))
    search?.text = text
    let words = text.lowercased().split(separator: " ")
    func hasKey(_ item: Item) -> Bool { item.key?.typed.map(String.init) == text }
    func name(_ item: Item) -> Substring { item.action.rawValue.split(separator: ".").last ?? "" }
    func matches(_ item: Item) -> Bool {
      let synonyms = Self.synonyms[name(item), default: []].joined(separator: " ")
      let terms = "\(item.group) \(item.label) \(name(item)) \(synonyms)".lowercased()
      return hasKey(item) || words.allSatisfy { terms.contains($0) }
    }
    items = all.filter(matches)
    search?.showsFallbacks = items.isEmpty
    if items.isEmpty { items = search?.fallbacks.filter(matches) ?? [] }
    let best =
      items.firstIndex(where: hasKey) ?? items.firstIndex { $0.label.lowercased().hasPrefix(text.lowercased()) }
      ?? items.firstIndex { $0.disabledReason == nil && name($0).hasPrefix(text.lowercased()) }
      ?? items.firstIndex { $0.disabledReason == nil }
    scroll = Scroll(selected: best ?? 0)
  }

  /// The width and the top edge follow from all items, so that nothing moves while the user types.
  mutating func drawPalette(_ search: Search, on canvas: Canvas) {
    func widest(_ text: (Item) -> String) -> Int {
      (search.all + search.fallbacks).map { CellText.width(of: text($0)) }.max() ?? 0
    }
    let keyX = canvas.width < 60 ? 2 : widest(\.group) + 4
    let labelX = keyX + widest { $0.key?.label ?? "" } + 2
    let textWidth = widest { "\($0.label)  \($0.disabledReason ?? "")" }
    let width = max(CellText.width(of: title) + 6, labelX + textWidth + 3)
    let full = canvas.bounds.centred(width: width, height: search.all.count + 3)
    let outer = canvas.part(
      Rect(x: full.x, y: full.y, width: full.width, height: min(full.height, max(1, items.count) + 3)))
    outer.fill(nil, Style(.dialog))
    let isFramed = outer.height >= 4
    if isFramed { outer.box(title: search.showsFallbacks && !items.isEmpty ? "" : title) }
    let inner = isFramed ? outer.part(outer.bounds.inset(horizontal: 1, vertical: 1)) : outer
    let end = inner.text(search.text + "_", x: 2, y: 0, .accent)
    if search.text.isEmpty { inner.text(search.placeholder, x: end + 1, y: 0, .muted) }
    if items.isEmpty { inner.text(search.noMatch, x: 2, y: 1, .muted) }
    scroll.fit(count: items.count, height: max(1, inner.height - 1))
    let visible = scroll.visible(count: items.count)
    if isFramed, visible.count < items.count {
      outer.text(" \(visible.lowerBound + 1)-\(visible.upperBound)/\(items.count) ", x: 2, y: outer.height - 1, .muted)
    }
    for index in visible {
      let item = items[index]
      let y = index - visible.lowerBound + 1
      if keyX > 2, index == visible.lowerBound || items[index - 1].group != item.group {
        inner.text(item.group, x: 2, y: y, item.isDestructive ? .critical : .heading)
      }
      inner.text(item.key?.label ?? "", x: keyX, y: y, .key)
      let room = max(0, inner.width - labelX)
      let reasonWidth = item.disabledReason.map { min(CellText.width(of: $0) + 2, room / 2) } ?? 0
      let style: Style = item.disabledReason == nil ? .plain : .disabled
      let end = inner.text(item.label, x: labelX, y: y, style, width: room - reasonWidth)
      if let reason = item.disabledReason { inner.text(reason, x: end + 2, y: y, .muted) }
      guard index == scroll.selected else { continue }
      inner.put(.selected, x: 0, y: y, .selection)
      inner.restyle(Rect(y: y, width: inner.width, height: 1), .selection)
    }
  }
}
