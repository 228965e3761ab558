package import EaselModel
internal import EaselSiteAPI
internal import EaselSimulation
internal import EaselTerminal

/// The data that a screen can use to draw and to answer.
struct Surroundings {
  /// Nil until the site has been read, or if there is no site.
  var site: SiteView?
  var environment: ConsoleEnvironment
  /// Since when the data is stale; nil if it is current.
  var staleSince: Timestamp?
  /// The commands of this session, newest last.
  var commands: [CommandLogEntry] = []
  /// The key maps of all visible screens, for help.
  var keys: KeyBook
  /// Changes when more than the time may have changed on the site.
  var serial = 0
  /// The columns of the terminal.
  var width = 80
  /// The object whose actions the role of the user is checked for; nil for an administrator, who may run all.
  var subject: Subject?

  /// The estimated remaining seconds of an operation; nil if unknown or finished.
  func remaining(of operation: Operation) -> Double? {
    site.flatMap { OperationProgress.remaining(operation, site: $0) }
      .flatMap { $0 > 0 ? $0 : nil }
  }

  var files: any UserFiles { environment.files }
  var isReadOnly: Bool { environment.isReadOnly }
  var settings: ConsoleSettings { environment.settings }
}

/// A request from a screen to the console. Screens change only themselves.
enum Request {
  case open(any ConsoleScreen)
  /// Replaces this screen with another.
  case replace(any ConsoleScreen)
  case back
  case root(RootTab)
  /// Submits changes, then follows their operation, or goes back if there is none.
  case submit(ChangeSet)
  /// Asks for confirmation, then continues with the requests.
  case ask(Dialog, [Request])
  /// Shows why a change without a plan was refused, with its remedies.
  case refuse(EaselError)
  /// Opens the remedy of a refusal; this screen gets `Reply.returned` after it.
  case remedy([Request])
  /// Shows a menu; the chosen action arrives in `perform`.
  case menu(Menu)
  case say(String, isProblem: Bool)
  /// Runs work outside the UI thread; the result arrives in `receive`.
  case perform(@Sendable (ConsoleEnvironment) -> Reply)
  case effect(ConsoleEffect)
  /// Runs a program on the terminal; its exit status arrives in `receive`.
  case runProgram([String])
  /// Applies and saves settings.
  case settings(ConsoleSettings)
  /// The site was created.
  case connect(then: [any ConsoleScreen])
  case startEngine
  /// Writes a new file.
  case write(String, to: String)
  /// Replaces the text of the focused field on the current screen.
  case fill(String)
  /// Begins to bring content into the site's store.
  case transfer(ContentTransfer.Source)
}

extension Request {
  /// Sends a request to the site; its result arrives in `receive`.
  static func send<Sent: SiteRequest>(
    _ request: Sent, then reply: @escaping @Sendable (Result<Sent.Reply, EaselError>) -> Reply
  ) -> Request {
    .run({ try $0.client.send(request) }, then: reply)
  }

  /// The same for any work that blocks.
  static func run<Value>(
    _ work: @escaping @Sendable (ConsoleEnvironment) throws -> Value,
    then reply: @escaping @Sendable (Result<Value, EaselError>) -> Reply
  ) -> Request {
    .perform { environment in reply(Result { try work(environment) }.mapError(EaselError.init(wrapping:))) }
  }
}

/// A screen of the console. A value with its state, its key map, its rows from the snapshot, and its drawing.
///
/// To add a screen, add a folder under Screens with a type that conforms to this protocol, and a line to `Destination`.
protocol ConsoleScreen {
  /// The title in the second line and in the history.
  var title: String { get }
  /// The highlighted main tab.
  var tab: RootTab { get }
  /// The names of its tabs and the current one; nil if it has none.
  var tabs: (titles: [String], selected: Int)? { get }
  /// The screen's keys, which take precedence over the global ones.
  var keyMap: KeyMap { get }
  /// Whether it has frames of its own, so that a large terminal draws none around it.
  var drawsPanes: Bool { get }
  /// Whether keys are typed as text first.
  var isTyping: Bool { get }
  /// Whether characters are typed as text now; false if the focused field is a choice.
  var takesText: Bool { get }
  /// Whether the typed text is a filter or a search.
  var isFiltering: Bool { get }
  /// The draft to save when it is closed, by name; a nil text deletes it.
  var draft: (name: String, text: String?)? { get }
  /// Whether it is part of an unfinished change, and closes when that is accepted.
  var isFlow: Bool { get }
  /// The expected durations of its changes, one per plan, to follow the operations.
  var timings: [[PlanPreview.Timing]] { get }

  /// Whether an action has an effect in the current state. Other keys explain why not, but are not hinted.
  func offers(_ action: ActionID) -> Bool
  /// The object that it shows or has selected, whose keys and palette it gets from `ObjectActions`. To run one of those
  /// actions in its own way, a screen lists the binding in its key map.
  var subject: Subject? { get }
  /// What a wide terminal shows beside its list.
  func detail(_ surroundings: Surroundings) -> (title: String, lines: [[Span]])?
  /// The hint for an action in the current state; nil uses the hint of its binding.
  func hint(_ action: ActionID) -> String?
  /// The full text of the selected line, for the message line.
  var footnote: String? { get }
  /// The form on it, for the linear mode.
  var plainForm: Form? { get }
  /// The name of the next step, and whether there is a previous one.
  var steps: FormSteps { get }
  /// Text of its drawing outside the rows or fields, for linear mode.
  var plainIntro: String? { get }
  /// The new lines of a log after a line number, for linear mode; no lines for nil.
  func plainLog(after number: Int?) -> PlainLog?
  /// The position in a change of several pages, for linear mode.
  var flowStep: String? { get }
  mutating func openTab(_ index: Int, _ surroundings: Surroundings)
  /// Called when it is opened or when there is new data.
  mutating func refresh(_ surroundings: Surroundings)
  /// Called once when it is opened, and every half second while `wantsTicks`.
  mutating func begin(_ surroundings: Surroundings) -> [Request]
  var wantsTicks: Bool { get }
  /// Handles a key for movement or text, in its standard form (`.up` also for `k`). Nil if it does not use the key.
  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]?
  /// Runs an action of its key map or its menu.
  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request]
  mutating func paste(_ text: String)
  /// Handles a mouse event, in coordinates of the body.
  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request]
  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request]
  /// Escape first undoes something on the screen, such as a filter; false if there is nothing to undo.
  mutating func unwind() -> Bool
  /// Filters its list; false if it has none.
  mutating func narrow(_ filter: String) -> Bool
  /// Sorts its list. Returns the available columns if the column is unknown; empty if there is no list.
  mutating func sort(by column: String, ascending: Bool) -> [String]?
  /// Called when it is closed by going back, to restore previewed settings.
  func left(_ surroundings: Surroundings) -> [Request]
  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings)
  /// Its content as lines, for linear mode; the caller numbers the choices.
  mutating func lines(_ surroundings: Surroundings) -> [PlainLine]
  /// Whether its newest lines are at the end, so that linear mode starts there.
  var endsWithNewest: Bool { get }
  /// Selects a row by the number of its line, for linear mode.
  mutating func select(_ row: Int, _ surroundings: Surroundings)
  /// Selects a new object as soon as it is shown, if it lists such objects.
  mutating func select(_ created: Subject)
  /// Whether an action applies only to the selected row.
  func actsOnRow(_ action: ActionID) -> Bool
  /// Its list, for linear mode; nil if it has none.
  var plainList: (any FilterableList)? { get set }
  /// The active filter and the number of visible and total lines; nil if everything is shown. For linear mode.
  var plainFilter: (text: String, shown: Int, all: Int)? { get }
}

extension ConsoleScreen {
  var tabs: (titles: [String], selected: Int)? { nil }
  var drawsPanes: Bool { false }
  var isTyping: Bool { false }
  var takesText: Bool { isTyping && plainForm?.takesText ?? true }
  var isFiltering: Bool { false }
  var draft: (name: String, text: String?)? { nil }
  var isFlow: Bool { false }
  var timings: [[PlanPreview.Timing]] { [] }
  func offers(_ action: ActionID) -> Bool { true }
  func hint(_ action: ActionID) -> String? { nil }
  var footnote: String? { nil }
  var subject: Subject? { nil }
  func detail(_ surroundings: Surroundings) -> (title: String, lines: [[Span]])? { plainList?.detail }
  var plainForm: Form? { nil }
  var steps: FormSteps { FormSteps() }
  var plainIntro: String? { nil }
  func plainLog(after number: Int?) -> PlainLog? { nil }
  var flowStep: String? { nil }
  var wantsTicks: Bool { false }
  mutating func openTab(_ index: Int, _ surroundings: Surroundings) {}
  mutating func refresh(_ surroundings: Surroundings) {}
  mutating func begin(_ surroundings: Surroundings) -> [Request] { [] }
  mutating func handle(_ key: Key, _ surroundings: Surroundings) -> [Request]? { nil }
  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] { [] }
  mutating func paste(_ text: String) {}
  mutating func select(_ created: Subject) {}
  mutating func handle(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] { [] }
  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] { [] }
  func left(_ surroundings: Surroundings) -> [Request] { [] }
  mutating func unwind() -> Bool { false }
  mutating func narrow(_ filter: String) -> Bool { false }
  mutating func sort(by column: String, ascending: Bool) -> [String]? { [] }

  /// Converts the wheel to arrow keys; nil for other mouse events.
  mutating func scroll(_ mouse: Mouse, _ surroundings: Surroundings) -> [Request] {
    switch mouse.action {
    case .scrollUp: handle(.up, surroundings) ?? []
    case .scrollDown: handle(.down, surroundings) ?? []
    default: []
    }
  }

  var endsWithNewest: Bool { false }
  func actsOnRow(_ action: ActionID) -> Bool { false }
  var plainList: (any FilterableList)? {
    get { nil }
    set {}
  }

  var plainFilter: (text: String, shown: Int, all: Int)? { plainList?.plainFilter }

  mutating func select(_ row: Int, _ surroundings: Surroundings) {
    guard plainList == nil else {
      plainList?.table.scroll.selected = row
      return
    }
    _ = handle(.home, surroundings)
    for _ in 0..<row { _ = handle(.down, surroundings) }
  }

  /// Draws the page with 76 columns and returns its lines: for short pages.
  mutating func lines(_ surroundings: Surroundings) -> [PlainLine] {
    let grid = Grid(size: Size(width: 76, height: 200), glyphs: .ascii)
    draw(on: grid.canvas, surroundings)
    var lines = grid.text.split(separator: "\n", omittingEmptySubsequences: false).map { PlainLine(String($0)) }
    while lines.last?.text.isEmpty == true { lines.removeLast() }
    return lines
  }
}

/// A line in linear mode. The number of a choice runs its key. The text is lazy, because only one page of ten thousand
/// lines is read.
struct PlainLine {
  /// The row to select before Enter; nil for plain text.
  let choice: Int?
  private let say: () -> String
  private let name: (() -> String)?

  var text: String { say() }
  /// The identity of its object, so that its number stays valid when rows move; nil if they never do.
  var identity: String? { name?() }

  init(_ text: String, choice: Int? = nil, identity: String? = nil) {
    self.init(choice: choice, identity: identity.map { name in { name } }) { text }
  }

  init(choice: Int?, identity: (() -> String)?, text: @escaping () -> String) {
    (self.choice, name, say) = (choice, identity, text)
  }
}

/// A change of this session, as a command.
package struct CommandLogEntry: Sendable, Hashable {
  package var at: Timestamp
  package var command: String
  /// Its result.
  package var result: String
}
