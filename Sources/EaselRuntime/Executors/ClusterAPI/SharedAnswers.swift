/// The answers to slow requests, which all callers with the same key share for a while.
actor SharedAnswers<Value: Sendable> {
  private let lifetime: Duration
  private let lifetimeOfNil: Duration
  private var answers: [String: (end: ContinuousClock.Instant, task: Task<Value?, Never>)] = [:]

  /// - Parameter lifetimeOfNil: after which a request without an answer is repeated.
  init(lifetime: Duration, lifetimeOfNil: Duration) {
    self.lifetime = lifetime
    self.lifetimeOfNil = lifetimeOfNil
  }

  func value(
    for key: String, at now: ContinuousClock.Instant = .now, _ request: @escaping @Sendable () async -> Value?
  ) async -> Value? {
    answers = answers.filter { now < $0.value.end }
    if let answer = answers[key] { return await answer.task.value }
    let task = Task { await request() }
    answers[key] = (now + lifetime, task)
    let value = await task.value
    if value == nil { answers[key]?.end = now + lifetimeOfNil }
    return value
  }
}
