import EaselModel
import Testing

/// A command in a message can be pasted into a shell.
@Suite struct HintTests {
  @Test func `advice names the site in its commands`() {
    let hint: Advice = "retry it with: \(easel: "retry a"), or abort it with: \(easel: "abort a")"
    #expect(hint.addressed(to: "easel") == hint && hint.commands == ["easel retry a", "easel abort a"])
    #expect(
      hint.addressed(to: "easel --state /s").text
        == "retry it with: easel --state /s retry a, or abort it with: easel --state /s abort a")
  }

  @Test func `a command for another machine, and a user's text, stay as they are`() {
    #expect(
      Advice.carry("v1.35").addressed(to: "easel --state /s").text
        == "on a machine with a network: easel content pull v1.35 --to DIR; then here: easel --state /s content add DIR"
    )
    let file = "notes: easel x"
    #expect(("check \(file)" as Advice).addressed(to: "easel --state /s").text == "check notes: easel x")
  }

  @Test func `a state directory is one word of the shell`() async throws {
    let site = try TestSite(directory: "the shop's site")
    let program = #"easel --state '\#(site.parent)/the shop'\''s site'"#
    let missing = try await site.easel("get", "hosts")
    #expect(missing.errors.contains("\(program) site init"), "\(missing.errors)")
    try await site.easel("site", "init")
    let empty = try await site.easel("management", "list")
    #expect((empty.output + empty.errors).contains("\(program) management init"), "\(empty)")
  }
}
