import Foundation
import Testing

@testable import EaselClusterAPI

/// The tables of fields in the documentation. `make docs` writes them.
@Suite struct FieldDocsTests {
  private static let begin = "<!-- fields -->\n"
  private static let end = "<!-- end of fields -->"

  private static var tables: String {
    let common = (Field.everywhere + [.sshPublicKey]).map(\.name)
    return table("All environments", [], Field.everywhere + [.sshPublicKey])
      + Environment.all.map {
        table("\($0.name): \($0.title)", $0.accountFields, $0.fields.filter { !common.contains($0.name) })
      }.joined()
  }

  private static func table(_ title: String, _ account: [Field], _ cluster: [Field]) -> String {
    func row(_ field: Field, _ owner: String) -> String {
      let standard = field.standard.map { $0.isEmpty ? "" : "`\($0)`" } ?? "required, such as `\(field.example)`"
      var list = field.choices?.name ?? ""
      if case .choice(let choices) = field.form { list = choices.map { "`\($0)`" }.joined(separator: ", ") }
      return "| `\(field.name)` | \(owner) | \(field.help) | \(standard) | \(list) |"
    }
    let rows = account.map { row($0, "account") } + cluster.map { row($0, $0.isPerPool ? "cluster, pool" : "cluster") }
    return """

      ### \(title)

      | field | of | meaning | default | list |
      | --- | --- | --- | --- | --- |
      \(rows.joined(separator: "\n"))

      """
  }

  @Test func `the documentation lists the fields of every environment`() throws {
    let file = URL(filePath: #filePath).appending(path: "../../../docs/reference/environments.md").standardized
    let text = try String(contentsOf: file, encoding: .utf8)
    let start = try #require(text.range(of: Self.begin)).upperBound
    let end = try #require(text.range(of: Self.end)).lowerBound
    let written = text[..<start] + Self.tables + "\n" + text[end...]
    if ProcessInfo.processInfo.environment["EASEL_UPDATE_DOCS"] == "1" {
      return try written.write(to: file, atomically: true, encoding: .utf8)
    }
    #expect(text == written, "the fields have changed: make docs")
  }
}
