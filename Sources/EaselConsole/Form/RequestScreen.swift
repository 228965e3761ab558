internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// A form whose input becomes one request. It closes with the reply as its message.
struct RequestScreen: FormScreen {
  let title: String
  let tab: RootTab
  var form: Form
  /// The fields that must not be empty.
  let required: [String]
  /// Blocks. It returns the reply, and sets the command that does the same first.
  let send: @Sendable (_ texts: [String: String], ConsoleEnvironment, _ command: inout String) throws -> String
  var isSending = false
  var problem: EaselError?

  var steps: FormSteps { .only(tr("continue")) }

  mutating func validate() {
    problem = nil
    for id in required { form.setError(nil, for: id) }
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "form.clear" { return startOver() }
    guard action == "form.next", !isSending else { return [] }
    if let empty = required.first(where: { form.text(of: $0).trimmed.isEmpty }) {
      form.setError(tr("required"), for: empty)
      form.focus(on: empty)
      return []
    }
    isSending = true
    let texts = Dictionary(uniqueKeysWithValues: form.fields.map { ($0.id, $0.text.trimmed) }).filter { !$1.isEmpty }
    return [
      .perform { [send] environment in
        var command = ""
        let result = Result { try send(texts, environment, &command) }.mapError(EaselError.init(wrapping:))
        return .done(result, command: command)
      }
    ]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    isSending = false
    switch reply {
    case .done(.success(let message), let command):
      return [.back, .say(message.isEmpty ? "$ \(command)" : message, isProblem: false)]
    case .done(.failure(let error), _): problem = error.addressed(to: surroundings.environment.program)
    default: break
    }
    return []
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    form.draw(
      below: 1, saying: isSending ? tr("submitting ...") : problem?.description ?? "", isProblem: problem != nil,
      most: 4, on: canvas)
  }
}

/// The actions that requests declare.
enum RequestActions {
  private static func id(_ request: any CommandRequest.Type) -> ActionID {
    ActionID(rawValue: "site." + request.command.path.joined(separator: "-"))
  }
  private static func translated(_ text: String) -> String { tr(Phrase(stringLiteral: text)) }

  static func request(of action: ActionID) -> (any CommandRequest.Type)? {
    SiteRequests.commands.first { id($0) == action }
  }

  static func adding(to map: KeyMap) -> KeyMap {
    let bindings = SiteRequests.commands.filter { $0.command.screen == map.name }.map {
      Binding(id($0), [.character($0.command.key)], translated($0.command.summary), group: tr("Site"), changes: true)
    }
    return map.followed(by: KeyMap(map.name, bindings))
  }

  static func screen<Sent: CommandRequest>(_ request: Sent.Type, tab: RootTab) -> RequestScreen {
    let arguments = request.command.arguments
    let fields = arguments.map {
      Field($0.name, translated($0.label), .text(TextField("", limit: 4096)), help: translated($0.help))
    }
    return RequestScreen(
      title: translated(request.command.summary), tab: tab, form: Form(fields),
      required: arguments.filter { $0.form == .required || $0.form == .repeated }.map(\.name)
    ) { texts, environment, command in
      var values: [String: [String]] = [:]
      for argument in arguments {
        guard let text = texts[argument.name] else { continue }
        values[argument.name] = argument.form == .repeated ? text.split(separator: " ").map(String.init) : [text]
      }
      command = try Sent(values: values).commandText
      for argument in arguments where argument.value != .text {
        values[argument.name] = values[argument.name]?.map {
          argument.value == .path ? environment.files.absolute($0) : (try? environment.files.read(path: $0)) ?? $0
        }
      }
      return try environment.client.send(Sent(values: values))
    }
  }
}
