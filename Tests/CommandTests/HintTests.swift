import EaselModel
import Testing

/// A command in a message can be pasted into a shell.
@Suite struct HintTests {
  @Test func `hints name the site where that is not the usual one`() {
    let hint = "retry it with: easel retry a, or abort it with: easel abort a"
    #expect(hint.naming("easel") == hint)
    #expect(
      hint.naming("easel --state /s")
        == "retry it with: easel --state /s retry a, or abort it with: easel --state /s abort a")
    let named = "start one with: easel --state /s engine"
    #expect(named.naming("easel --state /s") == named)
  }

  @Test func `a command for another machine or site does not name this site`() {
    #expect(
      ContentAdvice.carry("v1.35").naming("easel --state /s")
        == "on a machine with a network: easel content pull v1.35 --to DIR; then here: easel --state /s content add DIR"
    )
    #expect(
      "delete it with: easel delete cluster a; to move it, run there: easel adopt cluster a".naming("easel --state /s")
        == "delete it with: easel --state /s delete cluster a; to move it, run there: easel adopt cluster a")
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
