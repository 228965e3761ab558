/// The name of an action in configuration files and in help, for example `list.open`.
package struct ActionID: RawRepresentable, Hashable, Sendable, ExpressibleByStringLiteral, Comparable {
  package let rawValue: String
  package init(rawValue: String) { self.rawValue = rawValue }
  package init(stringLiteral value: String) { rawValue = value }
  package static func < (a: ActionID, b: ActionID) -> Bool { a.rawValue < b.rawValue }
}

/// An action with its keys and its texts for help and hints.
package struct Binding: Sendable {
  package var action: ActionID
  package var keys: [Key]
  /// A one-line description for help.
  package var help: String
  /// One or two words for the line of key hints; empty for none.
  package var hint: String
  /// Its group in help, for example "Move".
  package var group: String
  /// Whether it changes something: hidden in read-only mode, and never on a control key.
  package var changes: Bool

  package init(
    _ action: ActionID, _ keys: [Key], _ help: String, hint: String = "", group: String = "", changes: Bool = false
  ) {
    self.action = action
    self.keys = keys
    self.help = help
    self.hint = hint
    self.group = group
    self.changes = changes
  }
}

/// The keys of a screen as data: for lookup, help, hints and remapping.
package struct KeyMap: Sendable {
  /// The name of the screen in error messages.
  package let name: String
  /// In order of importance, which is the order of hints.
  package private(set) var bindings: [Binding]

  package init(_ name: String, _ bindings: [Binding]) {
    self.name = name
    self.bindings = bindings
  }

  /// The action of a key; the first binding wins where two have it.
  package func action(for key: Key) -> ActionID? { bindings.first { $0.keys.contains(key) }?.action }

  /// The keys of an action; empty when it is off or unknown.
  package func keys(for action: ActionID) -> [Key] { bindings.first { $0.action == action }?.keys ?? [] }

  /// Whether it has an action, with or without a key.
  package func has(_ action: ActionID) -> Bool { bindings.contains { $0.action == action } }

  /// Combines two maps; the first takes precedence.
  package func followed(by other: KeyMap) -> KeyMap { KeyMap(name, bindings + other.bindings) }

  /// Only the actions that pass a filter.
  package func filtered(_ isKept: (ActionID) -> Bool) -> KeyMap {
    KeyMap(name, bindings.filter { isKept($0.action) })
  }

  /// Without keys that type a character, and without actions that have only those.
  package var untyped: KeyMap {
    KeyMap(
      name,
      bindings.compactMap { binding in
        var binding = binding
        binding.keys.removeAll { $0.typed != nil }
        return binding.keys.isEmpty ? nil : binding
      })
  }

  /// Without one key.
  package func without(_ key: Key) -> KeyMap {
    KeyMap(
      name,
      bindings.map { binding in
        var binding = binding
        binding.keys.removeAll { $0 == key }
        return binding
      })
  }

  /// Without the actions that change something.
  package var readOnly: KeyMap { KeyMap(name, bindings.filter { !$0.changes }) }

  /// Assigns other keys to an action; an empty list disables it. Returns false if the action does not exist.
  package mutating func rebind(_ action: ActionID, to keys: [Key]) -> Bool {
    guard let index = bindings.firstIndex(where: { $0.action == action }) else { return false }
    bindings[index].keys = keys
    return true
  }
}

/// An error in a key map.
package enum KeyProblem: Hashable, Sendable, CustomStringConvertible {
  /// Two actions of a screen have the same key.
  case conflict(map: String, key: Key, ActionID, ActionID)
  /// The key is used by a multiplexer, flow control or an editor.
  case reserved(map: String, key: Key, ActionID)
  /// An action that changes something has a control key, which is easy to press by accident.
  case changesOnControl(map: String, key: Key, ActionID)

  package var description: String {
    switch self {
    case .conflict(let map, let key, let first, let second):
      "\(map): key \(key.name) is bound to \(first.rawValue) and to \(second.rawValue); give one of them another key"
    case .reserved(let map, let key, let action):
      "\(map): key \(key.name) of \(action.rawValue) belongs to terminals, tmux, screen or vim; choose another key"
    case .changesOnControl(let map, let key, let action):
      "\(map): \(action.rawValue) changes something and must not be on control key \(key.name); choose another key"
    }
  }
}

extension KeyMap {
  /// Keys without default bindings: multiplexer prefixes, flow control, pane movement, and keys handled by the terminal
  /// itself.
  package static let reserved: Set<Key> = Set(
    [" ", "a", "b", "h", "j", "k", "l", "q", "s", "z", "\\"].map { Key(.character($0), .control) })

  /// Finds duplicate keys, reserved keys, and changes on control keys. Ctrl-L (repaint) and Ctrl-Z (suspend) belong to
  /// the loop.
  package var problems: [KeyProblem] {
    var owner: [Key: ActionID] = [:]
    var found: [KeyProblem] = []
    for binding in bindings {
      for key in binding.keys {
        if let other = owner[key], other != binding.action {
          found.append(.conflict(map: name, key: key, other, binding.action))
        }
        owner[key] = owner[key] ?? binding.action
        if Self.reserved.contains(key) { found.append(.reserved(map: name, key: key, binding.action)) }
        if binding.changes, key.modifiers.contains(.control) {
          found.append(.changesOnControl(map: name, key: key, binding.action))
        }
      }
    }
    return found
  }

  /// The lines of help by group, in the order of the bindings.
  package var help: [HelpLine] {
    var groups: [String] = []
    for binding in bindings where !binding.keys.isEmpty && !groups.contains(binding.group) {
      groups.append(binding.group)
    }
    return groups.flatMap { group in
      [HelpLine(keys: "", text: group, isHeading: true)]
        + bindings.filter { $0.group == group && !$0.keys.isEmpty }.map {
          HelpLine(keys: $0.keys.map(\.label).joined(separator: " "), text: $0.help, isHeading: false)
        }
    }
  }

  /// The key hints, most important first.
  package var hints: [KeyHint] { hints({ _ in nil }, where: { _ in true }) }

  /// The hints of some actions, some of them in other words. Of several bindings of an action, the first gets the words.
  package func hints(_ words: (ActionID) -> String?, where isOffered: (ActionID) -> Bool) -> [KeyHint] {
    var hints: [KeyHint] = []
    hints.reserveCapacity(bindings.count)
    for index in bindings.indices {
      guard let key = bindings[index].keys.first else { continue }
      let action = bindings[index].action
      var text = bindings[index].hint
      if let other = words(action), !bindings[..<index].contains(where: { $0.action == action }) { text = other }
      if !text.isEmpty, isOffered(action) { hints.append(KeyHint(key: key.label, text: text, action: action)) }
    }
    return hints
  }
}

/// One line of the help page that is generated from key maps.
package struct HelpLine: Hashable, Sendable {
  package let keys: String
  package let text: String
  package let isHeading: Bool
}

/// One entry of the line of key hints.
package struct KeyHint: Hashable, Sendable {
  package let key: String
  package let text: String

  package let action: ActionID?
  package var isDimmed = false
  package init(key: String, text: String, action: ActionID? = nil) {
    (self.key, self.text, self.action) = (key, text, action)
  }
}
