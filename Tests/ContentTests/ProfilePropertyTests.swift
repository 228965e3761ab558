import EaselModel
import EaselYAML
import Testing

@testable import EaselContent

/// Seeded properties of the rules by which profiles are read.
@Suite struct ProfilePropertyTests {
  private struct Choices {
    private var bytes: ArraySlice<UInt8>

    init(seed: Int) { bytes = Upstream.bytes("\(seed)", 4000)[...] }
    mutating func below(_ count: Int) -> Int { Int(bytes.removeFirst()) % count }
    mutating func one(of texts: [String]) -> String { texts[below(texts.count)] }
  }

  @Test(arguments: 0..<40)
  func `a range chooses the newest version between its bounds`(seed: Int) {
    var choices = Choices(seed: seed)
    let versions = (0..<30).map { _ in [1 + choices.below(2), choices.below(12), choices.below(12)] }
    let low = versions[0]
    func text(_ version: [Int]) -> String { version.map(String.init).joined(separator: ".") }
    let ranges: [(String, [Int])] = [
      ("^\(text(low))", [low[0] + 1, 0, 0]), ("~\(text(low))", [low[0], low[1] + 1, 0]),
      ("\(low[0]).\(low[1]).x", [low[0], low[1] + 1, 0]),
      (">=\(text(low)) <\(low[0]).13.0", [low[0], 13, 0]), (text(low), [low[0], low[1], low[2] + 1]), ("*", [9, 0, 0]),
    ]
    for (range, high) in ranges {
      let newest = versions.filter { $0.lexicographicallyPrecedes(high) }.max { $0.lexicographicallyPrecedes($1) }
      #expect(VersionRange(range).newest(of: versions.map(text) + ["3.0.0-rc.1"]) == newest.map(text), "\(range)")
    }
  }

  @Test(arguments: 0..<40)
  func `a stream in any pieces has the documents of the whole text`(seed: Int) throws {
    var choices = Choices(seed: seed)
    let bodies = [
      "a: 1", "# only a comment", "text: |\n  --- indented\n  é", "list: [1,\n  2]", "b: '---'",
      "c: &x {d: 1}\ne: {<<: *x}",
    ]
    let end = choices.one(of: ["\n", "\r\n"])
    let text = (0..<8).map { _ in
      choices.one(of: ["---", "--- # note", "---  "]) + "\n" + choices.one(of: bodies) + "\n"
    }.joined()
    var rest = Array(text.replacing("\n", with: end).utf8)[...]
    let whole = try YAMLReader.documents(bytes: Array(rest), file: "a", dialect: .kubernetes).map(\.root.json).filter {
      $0 != .null
    }
    var (stream, found) = (DocumentStream(file: "a"), [JSON]())
    while !rest.isEmpty {
      let count = 1 + choices.below(9)
      try stream.add(rest.prefix(count)) { found.append($0.root.json) }
      rest = rest.dropFirst(count)
    }
    try stream.finish { found.append($0.root.json) }
    #expect(found.filter { $0 != .null } == whole)
  }

  @Test(arguments: 0..<20)
  func `a pattern without a slash ignores a name at any depth, and one with a slash only that path`(seed: Int) throws {
    var choices = Choices(seed: seed)
    let parts = (0..<2 + choices.below(3)).map { _ in choices.one(of: ["docs", "a.png", "ci", "x y"]) }
    let (path, name) = (parts.joined(separator: "/"), parts[parts.count - 1])
    func ignores(_ pattern: String, _ path: String, isFolder: Bool = false) throws -> Bool {
      try HelmIgnore("# note\r\n\r\n\(pattern)\r\n", file: ".helmignore").ignores(path, isFolder: isFolder)
    }
    #expect(try ignores(name, path) && ignores("*" + name.suffix(1), path) && ignores("/" + path, path))
    #expect(try !ignores("/" + name, path) && !ignores(path, "other/" + path))
    #expect(try !ignores(name + "/", path) && ignores(name + "/", path, isFolder: true))
  }

  @Test(arguments: 0..<20)
  func `a normalised image stays as it is`(seed: Int) throws {
    var choices = Choices(seed: seed)
    let written =
      choices.one(of: ["", "docker.io/", "index.docker.io/", "localhost/", "a.example:5000/"])
      + choices.one(of: ["redis", "shop/till"])
      + choices.one(of: ["", ":7", ":7@sha256:" + String(repeating: "a", count: 64)])
    let normal = try ImageReference(written).description
    #expect(try ImageReference(normal).description == normal)
    #expect(
      !normal.hasPrefix("docker.io/redis") && normal.contains("/")
        && normal.split(separator: "/").last?.contains(":") == true)
  }
}
