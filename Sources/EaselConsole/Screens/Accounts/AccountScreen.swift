internal import EaselClusterAPI
internal import EaselModel
internal import EaselTerminal

/// Adds an account in an environment, or gives one other credentials.
struct AccountScreen: FormScreen {
  private var typed = WizardEnvironment()
  private let known: Account?
  private let files: any UserFiles
  private var site: SiteSnapshot?
  var form: Form
  private var touched: Set<String> = []
  /// What the environment is being asked about.
  private var asked: WizardEnvironment.NewAccount?
  private var problem: EaselError?

  var title: String { known.map { tr("Replace the credentials of \($0.name)") } ?? tr("Add an account") }
  var tab: RootTab { .accounts }
  var steps: FormSteps { .only(known == nil ? tr("add") : tr("replace")) }

  init(_ surroundings: Surroundings, replacing known: Account? = nil) {
    self.known = known
    files = surroundings.files
    site = surroundings.site?.snapshot
    (typed.isUsed, typed.isAnother) = (true, true)
    if let known {
      (typed.name, typed.account, typed.values) = (known.spec.environment, known.name, known.spec.values)
    }
    form = Form([])
    typed.readFile(site, with: files)
    form = fields()
    validate()
  }

  private func fields() -> Form {
    var fields: [EaselTerminal.Field] = []
    if known == nil {
      fields = [
        EaselTerminal.Field(
          "account", tr("Name"), .text(TextField(typed.account, limit: 60)),
          help: tr("The account's name in this site."), placeholder: typed.name, isPermanent: true),
        typed.choice(),
      ]
    }
    return Form(fields + typed.accountFields(site))
  }

  mutating func refresh(_ surroundings: Surroundings) { site = surroundings.site?.snapshot ?? site }

  mutating func touch(_ field: String) { touched.insert(field) }

  mutating func validate() {
    let environment = typed.name
    for field in form.fields { typed.take(field) }
    typed.readFile(site, with: files)
    if typed.name != environment {
      form = fields()
      form.focus(on: "environment")
    }
    for field in form.fields { form.setError(nil, for: field.id) }
    _ = typed.paths().show(typed.accountErrors(site), on: &form)
    let isTaken = site?.accounts.first(named: typed.account) != nil
    if known == nil, isTaken { form.setError(tr("an account with this name already exists"), for: "account") }
    if known == nil, let problem = Syntax.labelProblem(typed.account) { form.setError(problem, for: "account") }
    if known == nil, typed.account.isEmpty { form.setError(tr("required"), for: "account") }
    for field in form.fields where field.error != nil && field.text.isEmpty && !touched.contains(field.id) {
      form.setError(nil, for: field.id)
    }
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "form.clear" { return startOver() }
    guard action == "form.next", asked == nil else { return [] }
    touched = Set(form.fields.map(\.id))
    typed.readFile(site, with: files, again: true)
    validate()
    if let wrong = form.fields.first(where: { $0.error != nil }) {
      form.focus(on: wrong.id)
      return [.say(tr("fix the marked field first"), isProblem: true)]
    }
    guard let account = typed.newAccount(site) else { return [] }
    (problem, asked) = (nil, account)
    return [surroundings.ask(about: account.object, account.credentials)]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    var doubt = ""
    switch reply {
    case .account(.success(let answer)): if !answer.isComplete { doubt = answer.text }
    case .account(.failure(let error)) where error.is(.unreachable): doubt = error.message
    case .account(.failure(let error)), .refused(let error):
      (problem, asked) = (error, nil)
      return []
    default: return []
    }
    guard let account = asked else { return [] }
    asked = nil
    var changes = ChangeSet(account.intent)
    changes.secrets = account.secrets
    if doubt.isEmpty { return [.submit(changes)] }
    let body = [[Span(doubt)], []]
    return [
      .ask(Dialog(tr("Use these credentials anyway?"), body: body, confirm: tr("Use them")), [.submit(changes)])
    ]
  }

  private var head: String {
    known == nil
      ? tr("Cluster API creates machines with its credentials") : tr("All clusters that use it get the new credentials")
  }

  var plainIntro: String? { head }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    canvas.text(head, x: 1, .heading)
    let text = asked != nil ? tr("Asking \(typed.environment.title) ...") : problem?.description ?? ""
    form.draw(below: 2, saying: text, isProblem: problem != nil, most: 3, on: canvas)
  }
}
