import EaselModel

/// Puts the values of a profile's variables into its files, in the place of `${vars.NAME}`.
///
/// A text that is nothing but a variable gets the variable's type; `"${vars.NAME}"` in quotes, and a variable within a text, are always
/// text. So a value can change neither the structure of a file nor its quoting. `$${vars.NAME}` with a name that the profile does not
/// define is the text `${vars.NAME}`.
package struct ProfileValues: Sendable {
  private var forms: [String: Profile.Variable.Form] = [:]
  private var values: [String: String] = [:]

  /// - Parameter values: the variables' values by name; what is missing has its default, or is empty if it is not required.
  package init(_ variables: [Profile.Variable], values: [String: String]) {
    for variable in variables {
      forms[variable.name] = variable.type
      self.values[variable.name] = values[variable.name] ?? variable.default ?? (variable.required ? nil : "")
    }
  }

  /// - Throws: every variable that the profile does not define or that has no value, with its place.
  package func fill(_ document: YAMLDocument) throws -> YAMLNode {
    var used: Set<String> = []
    return try fill(document, used: &used)
  }

  /// - Parameter used: gets the names of the variables that the document contains.
  package func fill(_ document: YAMLDocument, used: inout Set<String>) throws -> YAMLNode {
    guard Self.hasDollar(document.root) else { return document.root }
    var result = Uses()
    let root = fill(document.root, document.file, &result)
    used.formUnion(result.names)
    if let error = EaselError.all(result.problems) { throw error }
    return root
  }

  /// The values of some variables as one text, to compare them.
  ///
  /// - Throws: `MissingValue`.
  package func text(of names: [String]) throws -> String {
    try names.map { name in
      guard let value = values[name] else {
        throw EaselError(
          .usage, .missingValue, "the variable \"\(name)\" has no value", advice: "set it with --set \(name)=VALUE")
      }
      return "\(name) \(forms[name]?.rawValue ?? "") \(JSON.string(value).text)"
    }.joined()
  }

  private struct Uses {
    var names: Set<String> = []
    var problems: [EaselError] = []
  }

  private static func hasDollar(_ text: String) -> Bool { text.utf8.contains(UInt8(ascii: "$")) }

  private static func hasDollar(_ node: YAMLNode) -> Bool {
    switch node.content {
    case .scalar(let text, _): hasDollar(text)
    case .sequence(let items): items.contains(where: hasDollar)
    case .mapping(let fields): fields.contains { hasDollar($0.key) || hasDollar($0.value) }
    }
  }

  private func fill(_ node: YAMLNode, _ file: String, _ uses: inout Uses) -> YAMLNode {
    var node = node
    switch node.content {
    case .sequence(let items): node.content = .sequence(items.map { fill($0, file, &uses) })
    case .mapping(let fields):
      node.content = .mapping(
        fields.map { key, mark, value in
          guard Self.hasDollar(key), case .scalar(let name, _) = fill(key, false, mark, file, &uses) else {
            return (key, mark, fill(value, file, &uses))
          }
          return (name, mark, fill(value, file, &uses))
        })
    case .scalar(let text, let plain):
      guard Self.hasDollar(text), text.contains(Self.start) else { return node }
      node.content = fill(text, plain, node.mark, file, &uses)
    }
    return node
  }

  private static let start = "${vars."

  private func fill(
    _ text: String, _ plain: Bool, _ mark: Mark, _ file: String, _ uses: inout Uses
  ) -> YAMLNode.Content {
    var filled = ""
    var rest = Substring(text)
    while let start = rest.firstRange(of: Self.start) {
      guard let end = rest[start.upperBound...].firstIndex(of: "}") else { break }
      let name = String(rest[start.upperBound..<end])
      let isAll = start.lowerBound == text.startIndex && rest.index(after: end) == text.endIndex
      if let value = values[name] {
        uses.names.insert(name)
        if isAll, plain, forms[name] == .number || forms[name] == .boolean { return .scalar(value, plain: true) }
        filled += rest[..<start.lowerBound] + value
      } else if forms[name] == nil, rest[..<start.lowerBound].hasSuffix("$") {
        filled += rest[..<start.lowerBound].dropLast() + rest[start.lowerBound...end]
      } else {
        uses.problems.append(
          EaselError(
            .usage, forms[name] == nil ? .unknownVariable : .missingValue,
            forms[name] == nil
              ? "the profile defines no variable \"\(name)\"" : "the variable \"\(name)\" has no value",
            advice: forms[name] == nil
              ? "add it to the profile's variables, or write $${vars.\(name)} to keep it as text"
              : "set it with --set \(name)=VALUE",
            file: file, line: mark.line, column: mark.column))
      }
      rest = rest[rest.index(after: end)...]
    }
    return .scalar(filled + rest, plain: false)
  }
}
