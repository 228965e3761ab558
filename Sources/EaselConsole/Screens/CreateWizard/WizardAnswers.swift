internal import EaselClusterAPI
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// What environments have answered about the choices of their fields. They are asked once, and only for the field with the focus.
struct WizardAnswers {
  private var known: [ChoicesQuestion: [Option]] = [:]
  private var asked: Set<ChoicesQuestion> = []
  /// Environments that do not respond: they are not asked about their other fields.
  private var silent: Set<String> = []

  /// Lists the choices of the focused field, or asks for them.
  mutating func show(
    on form: inout Form, _ environment: WizardEnvironment, _ surroundings: Surroundings
  ) -> [Request] {
    guard let field = form.focused, let choices = environment.choices(field.id) else { return [] }
    let site = surroundings.site?.snapshot
    if site?.site.spec.simulation != nil {
      form.suggest(choices.examples.map { Option($0, $0) }, for: field)
      return []
    }
    let question = environment.question(choices, site)
    form.suggest(question.flatMap { known[$0] } ?? [], for: field)
    guard let question, !silent.contains(question.environment), asked.insert(question).inserted else { return [] }
    form[field.id]?.keys = tr("Asking for \(choices.name) ...")

    return [.send(ListChoices(question)) { .choices($0, question) }]
  }

  mutating func take(_ answer: Result<[Choices.Item], EaselError>, to question: ChoicesQuestion) -> [Request] {
    switch answer {
    case .success(let items):
      known[question] = items.map { Option($0.value, $0.value, detail: $0.detail) }
      return []
    case .failure(let error) where error.is(.unreachable):
      silent.insert(question.environment)
      let title = (try? Environment.named(question.environment).title) ?? question.environment
      return [.say(tr("\(title) does not respond: type the values"), isProblem: false)]
    case .failure(let error): return [.say(tr("type the value: \(error.message)"), isProblem: false)]
    }
  }
}

extension Form {
  fileprivate mutating func suggest(_ options: [Option], for field: EaselTerminal.Field) {
    if field.suggestions.options != options { self[field.id]?.suggestions = Suggestions(options, for: field.text) }

  }
}
