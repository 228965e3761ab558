import Testing

@testable import EaselRuntime

@Suite struct SharedAnswersTests {
  private let start = ContinuousClock.now
  private let answers = SharedAnswers<String>(lifetime: .seconds(3600), lifetimeOfNil: .seconds(300))

  private func ask(_ key: String, after seconds: Int, answering answer: String?) async -> String? {
    await answers.value(for: key, at: start + .seconds(seconds)) { answer }
  }

  @Test func `an answer is shared by its key until it is old`() async {
    #expect(await ask("a", after: 0, answering: "first") == "first")
    #expect(await ask("b", after: 1, answering: "other") == "other")
    #expect(await ask("a", after: 3599, answering: "second") == "first")
    #expect(await ask("a", after: 3600, answering: "second") == "second")
  }

  @Test func `a failed request is repeated sooner`() async {
    #expect(await ask("a", after: 0, answering: nil) == nil)
    #expect(await ask("a", after: 299, answering: "late") == nil)
    #expect(await ask("a", after: 300, answering: "late") == "late")
  }
}
