import Testing

@testable import EaselAgent

@Suite struct LineDifferenceTests {
  @Test func `a change is carried over to the version without a person's edits`() {
    var random = Seeded(state: 62)
    for _ in 0..<300 {
      var texts = (base: "", edited: "", both: "", expected: "")
      for number in 0..<8 {
        let line = "line \(number)\n"
        let changed = ["", "other \(number)\n", "\(line)added \(number)\n", line].randomElement(using: &random) ?? ""
        let isPersons = Bool.random(using: &random)
        let between = "kept \(number)\n"
        texts.base += line + between
        texts.edited += (isPersons ? changed : line) + between
        texts.both += changed + between
        texts.expected += (isPersons ? line : changed) + between
      }
      let merged = LineDifference.apply(
        from: Array(texts.edited.utf8), to: Array(texts.both.utf8), onto: Array(texts.base.utf8))
      #expect(String(decoding: merged, as: UTF8.self) == texts.expected)
    }
  }

  @Test(arguments: [
    "password = 'hunter2'", "auth=\"hunter2\"", "- --oidc-client-secret=hunter2", "- name: A\n  value: hunter2",
    "Environment=\"HTTP_PROXY=http://me:hunter2@proxy\"", "Authorization = [\"Basic hunter2\"]", "- --token\n- hunter2",
    "{\"user\":\"me\",\"password\":\"hunter2\"}", "credentials me hunter2", "# old password: hunter2",
    "tsig hunter2AAAABBBBCCCCDDDD0==", "value: |\n  hunter2", "x hunter2secret", "password = \"\"\"\nhunter2\"\"\"",
  ])
  func `a difference does not show a secret`(line: String) {
    for lines in [LineDifference.describe(from: "a", to: "a\n" + line), LineDifference.describe(from: line, to: "")] {
      #expect(!lines.joined().contains("hunter2") && lines.joined().contains("<hidden>"))
    }
  }

  @Test func `a difference shows ordinary lines, up to a limit`() {
    let old = "- --tls-private-key-file=/a.key\nimage: registry.k8s.io/etcd:3.5.21-0\n"
    #expect(
      LineDifference.describe(from: old, to: old.replacing("5.21", with: "6.5")) == [
        "- image: registry.k8s.io/etcd:3.5.21-0", "+ image: registry.k8s.io/etcd:3.6.5-0",
      ])
    #expect(LineDifference.describe(from: "", to: String(repeating: "a\n", count: 25)).last == "and 5 more lines")
  }
}
