internal import EaselModel

/// An element of an answer in XML, without its attributes and namespaces.
struct XML {
  var name = ""
  var text = ""
  var children: [XML] = []

  init() {}

  /// The elements of a name among its children.
  subscript(name: String) -> [XML] { children.filter { $0.name == name } }

  /// The first element of a name at any depth.
  func first(_ name: String) -> XML? {
    if self.name == name { return self }
    for child in children { if let found = child.first(name) { return found } }
    return nil
  }

  /// The text of a child; empty if there is none.
  func text(_ name: String) -> String { children.first { $0.name == name }?.text ?? "" }

  /// Reads what APIs write: no comments and no document types. Nil for anything else.
  init?(parsing text: String) {
    var open = [XML()]
    for part in text.split(separator: "<" as Character).drop(while: { $0.trimmed.isEmpty || $0.hasPrefix("?") }) {
      guard let end = part.firstIndex(of: ">") else { return nil }
      let (tag, after) = (part[..<end], part[part.index(after: end)...])
      if !tag.hasPrefix("/") {
        let name = tag.prefix { !$0.isWhitespace && $0 != "/" }
        var element = XML()
        element.name = String(name.split(separator: ":" as Character).last ?? name)
        element.text = Self.plain(after)
        open.append(element)
      }
      if tag.hasPrefix("/") || tag.hasSuffix("/") {
        guard open.count > 1, let closed = open.popLast() else { return nil }
        open[open.count - 1].children.append(closed)
      }
    }
    guard open.count == 1, let root = open[0].children.first else { return nil }
    self = root
  }

  private static let entities = [
    ("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&apos;", "'"), ("&#34;", "\""), ("&#39;", "'"), ("&amp;", "&"),
  ]

  private static func plain(_ text: Substring) -> String {
    guard text.contains("&") else { return String(text) }
    return entities.reduce(String(text)) { $0.replacing($1.0, with: $1.1) }
  }

  /// Text as it is written into a request.
  static func escaped(_ text: String) -> String {
    text.replacing("&", with: "&amp;").replacing("<", with: "&lt;").replacing(">", with: "&gt;")
  }
}
