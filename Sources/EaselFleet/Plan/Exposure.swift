import EaselModel
import EaselYAML

/// Finds secrets in plain text among the commits that are about to be published. Each of them counts, as sites fetch the whole history.
struct Exposure {
  private struct Candidate {
    let path: String
    let commit: String
    let line: Int
    let name: String
  }

  private var variables: [Candidate] = []
  private var addresses: [Candidate] = []
  private var keys: [Candidate] = []
  private let git: Git
  private let head: String
  private let base: String?

  init(upTo head: String, since base: String?, in git: Git) throws {
    self.git = git
    self.head = head
    self.base = base
    let log = try git.output(
      ["log", "-z", "-m", "--no-renames", "--diff-filter=AM", "--name-only", "--format=/%H", head]
        + (base.map { ["^" + $0] } ?? []))
    var files: [(commit: String, path: String)] = []
    var commit = head
    for word in log.split(separator: 0).map({ String(decoding: $0, as: UTF8.self).trimmed }) {
      if word.hasPrefix("/") {
        commit = String(word.dropFirst())
      } else if !["profiles/", "content/"].contains(where: word.hasPrefix),
        !word.contains("\n")
      {
        files.append((commit, word))
      }
    }
    let published = try base.map { base in try git.read(files.map { "\(base):\($0.path)" }) }
    for (index, bytes) in try git.read(files.map { "\($0.commit):\($0.path)" }).enumerated() {
      guard let bytes, let text = TextEncoding.text(bytes),
        ["variables", "://", "@", "id:", "KEY---"].contains(where: text.contains)
      else {
        continue
      }
      let old = published?[index].flatMap { TextEncoding.text($0) } ?? ""
      scan(text, in: files[index], published: old)
      for document in (try? YAMLReader.documents(bytes: bytes, file: "")) ?? [] {
        if ["id", "key", "name"].allSatisfy({ document.root[$0] != nil }), document.root["kind"] == nil, text != old {
          keys.append(Candidate(path: files[index].path, commit: files[index].commit, line: 1, name: "an invitation"))
        }
        for root in [document.root] + (document.root["items"]?.elements ?? []) {
          scan(root["spec"], in: files[index], published: old)
        }
      }
    }
  }

  /// In any file, and in comments too.
  private mutating func scan(_ text: String, in file: (commit: String, path: String), published: String) {
    for (index, line) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated() {
      func candidate(_ name: String) -> Candidate {
        Candidate(path: file.path, commit: file.commit, line: index + 1, name: name)
      }
      if line.contains("PRIVATE KEY-----"), text != published { keys.append(candidate("a private key")) }
      guard line.contains("://") || line.contains("@") else { continue }
      let found = line.matches(
        of: #/://[^/\s:]+:[^\s@]+@|https?://[^/\s@]+@|https?: +[^\s:/]+:[^\s@]+@|contentURL.*\?\S+/#)
      if found.contains(where: { !published.contains($0.output) }) { addresses.append(candidate("this line")) }
    }
  }

  private mutating func scan(_ spec: YAMLNode?, in file: (commit: String, path: String), published: String) {
    func candidate(_ node: YAMLNode, _ name: String) -> [Candidate] {
      guard let text = node.writtenText, !published.contains(text) else { return [] }
      return [Candidate(path: file.path, commit: file.commit, line: node.mark.line, name: name)]
    }
    guard let spec else { return }
    variables += (spec["variables"]?.fields ?? []).flatMap { candidate($0.value, $0.key) }
    for name in ["notify", "heartbeat"] {
      for node in spec[name]?.elements ?? [] where node.writtenText.map(Self.hasToken) == true {
        addresses += candidate(node, name)
      }
    }
  }

  /// A login, a query, or a part of the path that is too long for a word.
  private static func hasToken(_ url: String) -> Bool {
    Receiver(url)?.hasSecret == true
      && (url.contains { "@?".contains($0) } || url.contains(#/[^:\/]\/[^\/]{16}/#))
  }

  /// - Parameter profiles: those that only sites have. It is called only if a commit sets a variable.
  func problems(allowingAddresses: Bool, profiles: () -> [Profile]) throws -> [EaselError] {
    var found =
      allowingAddresses
      ? []
      : addresses.map { address in
        problem(
          address, "the address in \(address.name) seems to contain a secret, which every site could read",
          "seal it with \(easel: "fleet seal-url KIND SITE"), or if it is no secret: \(easel: "fleet sync --allow-plain-urls")"
        )
      }
    found += keys.prefix(1).map {
      problem($0, "this is \($0.name), which every site could read", "keep it outside of the clone")
    }
    guard !variables.isEmpty else { return Array(found.prefix(10)) }
    let declared = try declaredVariables() + profiles().flatMap(\.spec.variables).map { ($0.name, $0.masked) }
    let masked = Set(declared.filter(\.1).map(\.0)).subtracting(declared.filter { !$0.1 }.map(\.0))
    func letters(_ name: String) -> String { name.lowercased().filter { $0.isLetter || $0.isNumber } }
    // A misspelled name exposes the value just the same.
    let (similar, names) = (Set(masked.map(letters)), Set(declared.map(\.0)))
    for variable in variables
    where masked.contains(variable.name) || !names.contains(variable.name) && similar.contains(letters(variable.name)) {
      found.append(
        problem(
          variable, "\"\(variable.name)\" is a masked variable, and every site could read its value",
          "seal it with \(easel: "fleet seal CLUSTER SITE --set-file \(variable.name)=FILE")"))
    }
    return Array(found.prefix(10))
  }

  private func declaredVariables() throws -> [(String, Bool)] {
    let definitions = try git.tree(["-r", head, "--", "profiles"]).filter { $0.path.hasSuffix("/profile.yaml") }
    return try git.read(definitions.map(\.id)).flatMap { bytes in
      let root = (try? YAMLReader.documents(bytes: bytes ?? [], file: ""))?.first?.root
      return (root?["spec"]?["variables"]?.elements ?? []).map {
        ($0["name"]?.writtenText ?? "", $0["masked"]?.json == true)
      }
    }
  }

  private func problem(_ candidate: Candidate, _ message: String, _ advice: Advice) -> EaselError {
    let reset = base.map { "git reset --soft \($0.prefix(10))" } ?? "git rebase -i --root"
    return EaselError(
      .refused, .secretInDefinition, "in commit \(candidate.commit.prefix(10)), \(message)",
      advice: "take the commits back with \(reset), and remove it; \(advice)", file: candidate.path,
      line: candidate.line)
  }
}
