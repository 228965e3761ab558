internal import EaselModel
internal import EaselTerminal

/// How a value of a definition is typed into a field.
enum FieldSyntax: CaseIterable {
  case text, number, flag, list, pairs, taints, json, windows, timeZone
  /// The path of a file whose text is the value.
  case file
  /// A flag that is on unless the definition says false.
  case optOut

  var isFlag: Bool { self == .flag || self == .optOut }

  var example: String { self == .windows ? "Sat 02:00-05:00" : self == .timeZone ? "Europe/Berlin" : "" }

  var hint: String {
    switch self {
    case .text, .number: ""
    case .flag, .optOut: tr("Space toggles it.")
    case .list: tr("Separate them with blanks.")
    case .pairs: tr("Write name=value, separated by blanks; quote a value with blanks.")
    case .taints: tr("Write key=value:NoSchedule, separated by blanks.")
    case .json: tr("Write it as JSON.")
    case .windows: tr("Write them like this: Sat 02:00-05:00; Mon-Fri 22:00-04:00")
    case .timeZone: tr("A city is enough.")
    case .file: tr("Empty: it stays. A dash removes it.")
    }
  }

  func text(of value: JSON) -> String {
    switch self {
    case .file: ""
    case .flag: value == true ? "yes" : "no"
    case .optOut: value == false ? "no" : "yes"
    case .text, .number, .json, .timeZone: value == .null ? "" : value.string ?? value.text
    case .windows: (value.array ?? []).compactMap(\.string).joined(separator: "; ")
    case .list: (value.array ?? []).compactMap(\.string).joined(separator: " ")
    case .pairs:
      (value.object ?? [:]).sorted { $0.key < $1.key }.map { "\($0)=\($1.string ?? "")".shellWord }.joined(
        separator: " ")
    case .taints:
      (value.array ?? []).map {
        "\($0.key.string ?? "")\($0.value.string.map { "=\($0)" } ?? ""):\($0.effect.string ?? "")"
      }.joined(separator: " ")
    }
  }

  /// Null for an empty text.
  ///
  /// - Parameter read: returns the text of a file; nil if it cannot be read.
  func value(of text: String, read: (String) -> String? = { _ in nil }) throws(EaselErrorText) -> JSON {
    guard case let text = text.trimmed, !text.isEmpty else { return .null }
    func require<Value>(_ value: Value?, _ problem: @autoclosure () -> String) throws(EaselErrorText) -> Value {
      guard let value else { throw EaselErrorText(path: "", text: problem()) }
      return value
    }
    let words = text.split { $0 == " " || $0 == "," }.map(String.init)
    switch self {
    case .text: return .string(text)
    case .timeZone:
      // Without a database here, the site decides.
      if TimeZoneRules.named(text) != nil || TimeZoneRules.names.isEmpty { return .string(text) }
      let similar = TimeZoneRules.names(like: text)
      let examples = similar.isEmpty ? "Europe/Berlin" : similar.prefix(3).joined(separator: ", ")
      return .string(
        try require(
          similar.count == 1 ? similar.first : nil, tr("\(text) is no time zone: enter one such as \(examples)")))
    case .flag: return .bool(text == "yes")
    case .optOut: return text == "yes" ? .null : false
    case .list: return .array(words.map(JSON.string))
    case .windows:
      let windows = text.split(separator: ";").map { String($0).trimmed }
      for window in windows {
        _ = try require(
          MaintenanceWindow(window), tr("\(window) is no window of at least 30 minutes, with times from 00:00 to 24:00")
        )
      }
      return .array(windows.map(JSON.string))
    case .number: return .int(try require(Int(text), tr("enter a number")))
    case .json: return try require(try? JSON(parsing: Array(text.utf8)), tr("this is not JSON"))
    case .file: return text == "-" ? .null : .string(try require(read(text), tr("\(text) cannot be read")))
    case .pairs:
      var pairs: [String: JSON] = [:]
      for word in CommandCall.split(text) {
        let sign = try require(word.dropFirst().firstIndex(of: "="), tr("write \(word) as name=value"))
        pairs[String(word[..<sign])] = .string(String(word[sign...].dropFirst()))
      }
      return .object(pairs)
    case .taints:
      var taints: [JSON] = []
      for word in words {
        let taint = try require(
          TaintText.taint(word), tr("\(word) is not a taint: enter key=value:NoSchedule, PreferNoSchedule or NoExecute")
        )
        taints.append([
          "key": .string(taint.key), "value": taint.value.map(JSON.string) ?? .null,
          "effect": .string(taint.effect.rawValue),
        ])
      }
      return .array(taints)
    }
  }
}
