import EaselModel
import EaselRuntime
import EaselYAML
import FoundationEssentials
import Testing

/// No text of an input file reaches a terminal as a control character, also through a pipe.
@Suite struct EscapeTests {
  private typealias Value = EaselModel.JSON

  private static let controls = "\u{1b}[31m\u{7}\r\u{7f}\u{9b}\u{202e}\u{2066}"

  private func isPlain(_ text: String) -> Bool {
    !text.unicodeScalars.contains { $0.drivesTerminals && $0 != "\n" && $0 != "\t" }
  }

  private func parse(_ text: String) throws -> Value {
    try #require(try YAMLReader.documents(bytes: Array(text.utf8), file: "input").first).root.json
  }

  /// Copies of a value: in each, one string or the first key of one mapping ends with the controls.
  private func variants(of value: Value) -> [Value] {
    switch value {
    case .string(let text): return [.string(text + Self.controls)]
    case .array(let items):
      return items.indices.flatMap { index in
        variants(of: items[index]).map { .array(Array(items[..<index]) + [$0] + Array(items[(index + 1)...])) }
      }
    case .object(let fields):
      let keys = fields.keys.sorted()
      let added = keys.prefix(1).map { [$0 + Self.controls: fields[$0] ?? .null] }
      let changed = keys.flatMap { key in variants(of: fields[key] ?? .null).map { [key: $0] } }
      return (added + changed).map { .object(fields.merging($0) { $1 }) }
    default: return []
    }
  }

  private func walk(_ text: String, with command: [String], in site: TestSite) async throws {
    let file = site.parent + "/input.yaml"
    var echoes = 0
    for variant in variants(of: try parse(text)) {
      try Data(try ManifestWriter.json(value: variant).utf8).write(to: URL(filePath: file))
      let run = try await site.easel(command + [file])
      #expect(run.status < 128 && isPlain(run.output + run.errors), "\((run.output + run.errors).debugDescription)")
      if (run.output + run.errors).contains(#"\u001b[31m"#) { echoes += 1 }
    }
    #expect(echoes >= 5)
  }

  private func source(_ path: String) throws -> String {
    try String(contentsOfFile: "\(Fixtures.checkout)/\(path)", encoding: .utf8)
  }

  @Test func `no string of the example box.yaml is printed raw`() async throws {
    let lines = try source("assets/appliance/box.yaml").split(separator: "\n").dropFirst()
    // These are alternatives to other lines.
    let text = lines.map { $0.trimmingPrefix("# ") }
      .filter { line in !["join", "disk: auto", "interface"].contains { line.hasPrefix($0) } }.joined(separator: "\n")
    try await walk(text.replacing(#""""#, with: "long enough"), with: ["appliance", "check"], in: try TestSite())
  }

  @Test func `no string of the manual's cluster file is printed raw`() async throws {
    let example = try source("docs/reference/cluster-settings.md").split(separator: "```")[1].trimmingPrefix("yaml")
    try await walk(String(example), with: ["plan", "-f"], in: try await TestSite.simulated(hosts: 3))
  }

  @Test(arguments: Array(0..<0xa0 as Range<UInt32>) + Array(0x2028...0x202e) + Array(0x2066...0x2069))
  func `escaped JSON and YAML keep their value`(code: UInt32) throws {
    let character = String(try #require(Unicode.Scalar(code)))
    let value = Value.object([
      "a\(character)": .array(["a\(character)b", "\\\(character)", "/\(character)", character].map { .string($0) })
    ])
    for text in [try ManifestWriter.json(value: value), try ManifestWriter.yaml(value: value)] {
      #expect(isPlain(text.escapingControls))
      #expect(try parse(text.escapingControls) == value)
    }
  }

  @Test func `an error in JSON has the text of the file`() async throws {
    let site = try TestSite()
    let value = Value.object(["password": .string("long enough"), "disk": .string(Self.controls)])
    try Data(try ManifestWriter.json(value: value).utf8).write(to: URL(filePath: site.parent + "/box.yaml"))
    let errors = try await site.easel("appliance", "check", site.parent + "/box.yaml", "-o", "json").errors
    #expect(isPlain(errors))
    #expect(try JSON(errors)["error.message"]?.string?.contains(Self.controls) == true)
  }
}
