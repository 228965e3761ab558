import EaselHostPlan

/// Compares texts line by line.
enum LineDifference {
  /// How many differing lines of an item are reported.
  static let shownLines = 20
  /// Longer texts would take too long to compare in every poll.
  private static let comparedLines = 1000
  /// The files that are not meant to hold a secret. Viewers and receivers of alerts read their differences.
  private static let publicFiles: [String] = [
    MemberDeclaration.manifests, MemberDeclaration.hostsBlock, "/var/lib/kubelet/config.yaml",
    "/var/lib/kubelet/instance-config.yaml", "/var/lib/kubelet/kubeadm-flags.env", "/etc/containerd", "/etc/cni",
    "/etc/sysctl.d", "/etc/modules-load.d", "/etc/NetworkManager", "/etc/systemd", "/etc/easel/routes",
    "/etc/easel/network.sh", "/etc/easel/patches",
  ]
  private static let secretWords = ["pass", "pwd", "secret", "token", "auth", "key", "credential", "value", "bearer"]

  static func describe(file name: String, from old: [UInt8]?, to new: [UInt8]?) -> [String] {
    guard let old, let new, !new.contains(0) else { return ["its content differs"] }
    guard MemberDeclaration.isPath(name, in: publicFiles) else {
      return ["its content is not shown, as it may be secret"]
    }
    return describe(from: String(decoding: old, as: UTF8.self), to: String(decoding: new, as: UTF8.self))
  }

  /// The removed and the added lines, without what looks like a secret.
  static func describe(from old: String, to new: String) -> [String] {
    let texts = [old, new].map {
      $0.split(whereSeparator: \.isNewline).map { $0.split(whereSeparator: \.isWhitespace) }
    }
    guard texts.allSatisfy({ $0.count <= comparedLines }) else { return ["it is too long to compare"] }
    let lines = alignment(texts[0], texts[1]).compactMap { old, new -> String? in
      if let old { return new == nil ? "- \(masked(texts[0], at: old))" : nil }
      return new.map { "+ \(masked(texts[1], at: $0))" }
    }
    guard !lines.isEmpty else { return ["only its white space differs"] }
    return lines.prefix(shownLines) + (lines.count > shownLines ? ["and \(lines.count - shownLines) more lines"] : [])
  }

  /// Makes the change from `old` to `new` in `base`, as far as it is about lines that `base` has too.
  static func apply(from old: [UInt8], to new: [UInt8], onto base: [UInt8]) -> [UInt8] {
    let texts = [old, new, base].map { $0.split(separator: 10, omittingEmptySubsequences: false) }
    // What each line of `old` has become, after the lines that precede them all.
    var results = [[ArraySlice<UInt8>]](repeating: [], count: texts[0].count + 1)
    var removed: [Int] = []
    var position = 0
    for (old, new) in alignment(texts[0], texts[1]) {
      if let old { removed = new == nil ? removed + [old] : [old] }
      guard let new else { continue }
      if !removed.isEmpty { position = removed.removeFirst() + 1 }
      results[position].append(texts[1][new])
    }
    let lines = alignment(texts[2], texts[0]).flatMap { base, old -> [ArraySlice<UInt8>] in
      guard let base else { return [] }
      return old.map { results[$0 + 1] } ?? [texts[2][base]]
    }
    return Array((results[0] + lines).joined(separator: [10]))
  }

  /// The indices of all lines in order. A line that only one text has is nil in the other.
  private static func alignment<Line: Equatable>(_ old: [Line], _ new: [Line]) -> [(old: Int?, new: Int?)] {
    var removed: Set<Int> = []
    var inserted: Set<Int> = []
    for change in new.difference(from: old) {
      switch change {
      case .remove(let offset, _, _): removed.insert(offset)
      case .insert(let offset, _, _): inserted.insert(offset)
      }
    }
    var pairs: [(old: Int?, new: Int?)] = []
    var oldIndices = old.indices
    var newIndices = new.indices
    while !oldIndices.isEmpty || !newIndices.isEmpty {
      let isRemoved = removed.contains(oldIndices.lowerBound)
      let isInserted = !isRemoved && inserted.contains(newIndices.lowerBound)
      pairs.append((isInserted ? nil : oldIndices.popFirst(), isRemoved ? nil : newIndices.popFirst()))
    }
    return pairs
  }

  /// Hides what follows a name such as `password`, also on the next line, the logins of URLs, and long encoded words.
  private static func masked(_ lines: [[Substring]], at index: Int) -> String {
    func isSecretName(_ text: Substring) -> Bool { secretWords.contains(where: text.lowercased().contains) }
    let previous = index == 0 ? nil : lines[index - 1].last { $0.contains(where: \.isLetter) }
    if let previous, isSecretName(previous), !previous.dropLast().contains(where: "=/".contains) { return "<hidden>" }
    var shown: [Substring] = []
    for word in lines[index] {
      let parts = word.split { "=:".contains($0) }
      let hasLogin = word.contains("@") && word.prefix { $0 != "@" }.contains(":") && !word.contains("@sha256:")
      let isEncoded = word.split { !$0.isLetter && !$0.isNumber && !"+/_".contains($0) }.contains {
        $0.count >= 20 && $0.contains(where: \.isNumber) && (!$0.contains("/") || $0.contains(where: \.isUppercase))
      }
      if hasLogin || isEncoded { return (shown + ["<hidden>"]).joined(separator: " ") }
      if let name = parts.first(where: isSecretName) {
        // With nothing after it, the word may be the secret itself.
        let isLast = name.endIndex == word.endIndex && shown.count == lines[index].count - 1
        return (shown + [isLast ? word[..<name.startIndex] + "<hidden>" : word[..<name.endIndex] + " <hidden>"]).joined(
          separator: " ")
      }
      shown.append(word)
    }
    return shown.joined(separator: " ")
  }
}
