internal import EaselModel
internal import EaselSiteAPI
internal import EaselSimulation
package import EaselTerminal
internal import Synchronization

/// The console: a stack of screens, a snapshot to draw, and open dialogs.
///
/// It does no I/O: reading the site, intents and previews are effects whose results arrive as messages. So the same
/// value runs on a terminal, in linear mode and in tests.
package struct ConsoleApp: Application {
  package typealias Message = ConsoleMessage

  /// A screen with the number to which replies are addressed.
  struct Entry {
    let number: Int
    var screen: any ConsoleScreen
    var remedy: RemedyState?
  }

  var environment: ConsoleEnvironment
  var stack: [Entry] = []
  /// Screens that were closed by going back, for going forward.
  var forward: [Entry] = []
  /// Stacks of the main tabs visited before and after this one.
  var past: [[Entry]] = []
  var future: [[Entry]] = []
  var nextNumber = 1
  var feed: SiteFeed?
  /// What is shown of a large site until all of it was read.
  var glance: SiteFeed?
  /// Since when there was no fresh snapshot, and why; nil while the data is fresh.
  var stale: (since: Timestamp?, why: String)?
  /// When the site was last read, in real time.
  var answeredAt: Timestamp?
  /// When the data was last current. The clock of a simulated site cannot tell.
  var freshUntil: Timestamp? { feed.flatMap { $0.view.isSimulated ? answeredAt : $0.view.now } }
  /// When to read the site again.
  var following = Following()
  var note: (text: String, isProblem: Bool)?
  var question: Question?
  var menu: Menu?
  /// The object of the open palette. The selection can move below it when the site changes.
  var paletteSubject: Subject?
  var prompt = CommandPrompt()
  /// Whether Ctrl-C was pressed once.
  var isQuitArmed = false
  /// Whether an engine was requested recently.
  var isEngineAsked = false
  var hasMouse: Bool
  var commands: [CommandLogEntry] = []
  let book: KeyBook
  var size = Size(width: 80, height: 24)
  /// The expected durations of operations confirmed here, by operation name.
  var timing: [String: [PlanPreview.Timing]] = [:]
  /// The progress bars of running operations, by name: they never move back.
  var reached: [String: Double] = [:]
  var regions = Regions()

  package init(_ environment: ConsoleEnvironment) {
    self.environment = environment
    hasMouse = environment.settings.mouse ?? environment.mouse ?? false
    book = KeyBook(changes: environment.keys, problems: environment.keyProblems)
    if let problem = book.problems.first {
      let more = book.problems.count - 1
      let help = book["global"].keys(for: "help").first?.label ?? ":help"
      note = (more > 0 ? tr("\(problem) (and \(more) more: \(help))") : problem, true)
    }
    prompt = CommandPrompt(history: environment.files.draft(named: CommandPrompt.historyName) ?? "")
    let first: any ConsoleScreen = environment.hasSite ? OverviewScreen() : StartScreen()
    stack = [Entry(number: 0, screen: environment.fleet.map(FleetScreen.init) ?? first)]
  }

  package mutating func handle(_ event: EaselTerminal.Event<ConsoleMessage>) -> [ConsoleEffect] {
    TimeWords.$current.withValue(times) { act(on: event) }
  }

  /// The current time format.
  var times: TimeWords {
    TimeWords(
      display: environment.settings.time, now: feed?.view.now ?? .zero, isSimulated: feed?.view.isSimulated == true,
      zone: environment.preferences.timeZone)
  }

  private mutating func act(on event: EaselTerminal.Event<ConsoleMessage>) -> [ConsoleEffect] {
    switch event {
    case .started(let size):
      self.size = size
      return look() + begin() + idleTimer
    case .resized(let size):
      self.size = size
      return []
    case .resumed: return look() + idleTimer
    case .key(let key): return guardingRecoveryKey { $0.handle(key) } + idleTimer + draftTimer
    case .paste(let text):
      // A form trims for itself, as it knows which fields are secret.
      paste(top.plainForm != nil && question == nil && !prompt.isOpen ? text : text.trimmed)
      return draftTimer
    case .mouse(let mouse): return guardingRecoveryKey { $0.handle(mouse) }
    case .timer(let name): return timer(name)
    case .message(let message): return handle(message)
    case .ending:
      for entry in stack { keepDraft(of: entry.screen) }
      return []
    }
  }

  /// A console that is killed cannot keep its draft any more.
  private var draftTimer: [ConsoleEffect] {
    stack.last?.screen.draft == nil ? [] : [.startTimer("draft", after: .seconds(2))]
  }

  private var idleTimer: [ConsoleEffect] {
    environment.endsWhenIdle ? [.startTimer("idle", after: .seconds(BoxApp.idleSeconds))] : []
  }

  var surroundings: Surroundings {
    var site = feed?.view
    site?.plans = timing
    site?.reached = reached
    return Surroundings(
      site: site, environment: environment, staleSince: stale.map { $0.since ?? .zero }, commands: commands,
      keys: book, serial: feed?.serial ?? 0, width: size.width,
      subject: site?.details.user?.role == .administrator ? nil : stack.last?.screen.subject)
  }

  var top: any ConsoleScreen {
    get { stack[stack.count - 1].screen }
    _modify { yield &stack[stack.count - 1].screen }
  }

  private var silence: String {
    environment.client.remoteName.map { tr("the connection to \($0) does not respond") }
      ?? tr("the state store does not respond")
  }

  static var engineStarted: String { tr("an engine was started") }

  // Reading the site

  static let staleAfter = Duration.seconds(2)
  /// The longest interval between two reads of a site that reports changes. A simulated site does not wake the console,
  /// so it is not checked in between.
  static func looksAnywayAfter(simulated: Bool) -> Duration { .seconds(simulated ? 4 : 10) }

  /// When to read a site that reports changes: immediately, but after a pause since the last read, to limit the rate. A
  /// site that does not report changes is read after each pause.
  struct Following {
    /// The site will report the next change.
    var isTold = false
    /// A read is in progress.
    var isLooking = false
    /// The last read finished recently: the end of the pause before the next, and its length.
    var pause: (end: Timestamp, length: Duration)?
    /// A change was reported in one of these states.
    var hasChanged = false
    /// A check in between that the site still responds.
    var probe: Probe?

    /// The rest of the pause; nil if it is over. Changing the clock does not extend it.
    func pauseLeft(at now: Timestamp) -> Duration? {
      guard let pause else { return nil }
      let left = Duration.milliseconds(pause.end.milliseconds - now.milliseconds)
      return left > .zero && left <= pause.length ? left : nil
    }
  }

  /// A request to the site. Its answer does not wake the console; the caller checks it later.
  final class Probe: Sendable {
    let isAnswered = Atomic<Bool>(false)
  }

  /// Reads the site; the next read is scheduled when it is finished.
  mutating func look() -> [ConsoleEffect] {
    guard environment.hasSite else { return [] }
    let (site, last) = (environment.client, feed)
    let environment = environment
    following = Following(isTold: following.isTold, isLooking: true)
    return [
      .begin { done in
        environment.blocking {
          // Before reading, so that a change during the read is reported.
          let isTold = environment.post.map { post in site.watch { post(.siteChanged) } } ?? false
          if last == nil, let post = environment.post, let glance = try? SiteFeed.summary(of: site) {
            post(.glance(glance))
          }
          switch Result(doing: tr("reading the site"), { try SiteFeed.read(site, after: last) }) {
          case .success(let feed): done(.feed(feed, isTold: isTold))
          case .failure(let error): done(.feedFailed(error))
          }
        }
      },
      .stopTimer("look"), .startTimer("stale", after: Self.staleAfter),
    ]
  }

  /// Schedules the next read.
  private mutating func follow(isTold: Bool) -> [ConsoleEffect] {
    let isBusy = feed?.view.unfinished.contains { !$0.isWaitingAsPlanned } == true
    let pause = Duration.milliseconds(isBusy ? 250 : 1000)
    following.isTold = isTold
    following.isLooking = false
    guard isTold else {
      return [.stopTimer("clock"), .startTimer("stale", after: Self.staleAfter), .startTimer("look", after: pause)]
    }
    pauseLooking(pause)
    // A change during this read is read after the pause.
    let next = following.hasChanged ? pause : Self.looksAnywayAfter(simulated: feed?.view.isSimulated == true)
    return [.stopTimer("stale"), .startTimer("look", after: next)] + clock()
  }

  private mutating func pauseLooking(_ length: Duration) {
    following.pause = (environment.clock().adding(seconds: length / .seconds(1)), length)
  }

  private mutating func siteChanged() -> [ConsoleEffect] {
    guard !following.isLooking else {
      following.hasChanged = true
      return []
    }
    guard let left = following.pauseLeft(at: environment.clock()) else { return look() }
    // Only a change during the pause has to wait for its end.
    return [.startTimer("look", after: left)]
  }

  /// Advances the displayed time between reads.
  private mutating func tick() -> [ConsoleEffect] {
    guard let feed, stale == nil, following.isTold, !following.isLooking else { return [] }
    guard let later = feed.at(environment.clock()) else { return look() }
    // An engine that was killed holds its lease for some seconds more, and writes nothing.
    if later.view.snapshot.engineRuns, later.view.snapshot.isMoving { return look() }
    if !later.isSame(as: feed) {
      self.feed = later
      refresh()
    }
    guard !feed.view.isSimulated else { return clock() }
    // The clock wakes the console anyway, so use it to check whether the site responded.
    if let probe = following.probe, !probe.isAnswered.load(ordering: .acquiring) {
      stale = (freshUntil, silence)
      return look()
    }
    let (probe, environment) = (Probe(), environment)
    following.probe = probe
    answeredAt = environment.clock()
    let name = stack.reversed().lazy.compactMap { ($0.screen as? ClusterDetailScreen)?.name }.first
    let viewed = name.flatMap(feed.view.cluster).flatMap { $0.spec.has(.clusterAPI) ? $0.uid : nil }
    return clock() + [
      .begin { done in
        environment.blocking {
          // The next read reports the error.
          _ = try? environment.client.send(Ping(viewing: viewed))
          probe.isAnswered.store(true, ordering: .releasing)
          done(nil)
        }
      }
    ]
  }

  private func clock() -> [ConsoleEffect] {
    let now = environment.clock()
    guard let next = feed?.nextChange(after: now) else { return [.stopTimer("clock")] }
    return [.startTimer("clock", after: .milliseconds(max(1, next.milliseconds - now.milliseconds)))]
  }

  private mutating func timer(_ name: String) -> [ConsoleEffect] {
    switch name {
    case "look": return look()
    case "idle": return [.quit(status: BoxApp.idleStatus)]
    case "clock": return tick()
    case "stale":
      let isRemote = environment.client.remoteName != nil
      // A large site takes long on a slow link. The age of remote data is drawn again each second.
      if stale == nil, !isRemote || feed != nil { stale = (freshUntil, silence) }
      return isRemote ? [.startTimer("stale", after: .seconds(1))] : []
    case "tick": return begin(again: true)
    case "draft":
      if let screen = stack.last?.screen { keepDraft(of: screen) }
      return []
    case "quit":
      isQuitArmed = false
      return []
    case "engine":
      isEngineAsked = false
      return []
    default: return []
    }
  }

  private mutating func handle(_ message: ConsoleMessage) -> [ConsoleEffect] {
    switch message {
    case .feed(let new, let isTold):
      let (isFirst, isNews) = (feed == nil, stale != nil || feed?.isSame(as: new) != true)
      (feed, glance) = (new, nil)
      answeredAt = environment.clock()
      if new.view.details.writeError != nil { environment.isReadOnly = true }
      // It has already finished.
      if new.view.snapshot.lacksEngine, note?.text == Self.engineStarted { note = nil }
      stale = nil
      let wanted = top.wantsTicks
      if isNews { refresh() }
      // New data may cause the screen to request more. Keys that were typed ahead have opened it without a site.
      let wantsMore = (!wanted || isNews && top is OperationDetailScreen) && top.wantsTicks
      let begun = isFirst || wantsMore ? begin(again: !isFirst) : []
      return watchOver(new.view) + follow(isTold: isTold) + begun + returnFromRemedy()
    case .glance(let first):
      if feed == nil { glance = first }
      return []
    case .siteChanged: return siteChanged()
    case .feedFailed(let error):
      stale = (freshUntil, error.message)
      following = Following()
      pauseLooking(.seconds(1))
      return [.stopTimer("stale"), .stopTimer("clock"), .startTimer("look", after: .seconds(1))]
    case .submitted(let result, let command, let number): return submitted(result, command, number)
    case .reply(let reply, let number):
      if case .done(let result, let command) = reply { log(command, result) }
      guard let index = stack.firstIndex(where: { $0.number == number }) else { return [] }
      let requests = stack[index].screen.receive(reply, surroundings)
      return run(requests, from: number)
    case .openTab(let index): return openTab(index)
    case .themeChanged(let name): return themeChanged(name)
    case .select(let row, let marks, let number):
      guard let index = stack.firstIndex(where: { $0.number == number }) else { return [] }
      if let marks { stack[index].screen.plainList?.table.marked = marks }
      if let row { stack[index].screen.select(row, surroundings) }
      return []
    case .note(let text, let isProblem):
      if !text.isEmpty { note = (text, isProblem) }
      return []
    }
  }

  /// Updates the current screen with new data, and the ones below when they are shown again.
  mutating func refresh() {
    noteProgress()
    let surroundings = surroundings
    top.refresh(surroundings)
    if let site = surroundings.site { question?.reconsider(site) }
  }

  private mutating func noteProgress() {
    guard let site = surroundings.site else { return }
    var now: [String: Double] = [:]
    for operation in site.unfinished {
      now[operation.course] = OperationProgress(operation, site: site).fraction
    }
    reached = now
  }

  /// Starts the initial work of the current screen; `again` for its ticks.
  mutating func begin(again: Bool = false) -> [ConsoleEffect] {
    if again, !top.wantsTicks { return [] }
    let number = stack[stack.count - 1].number
    let surroundings = surroundings
    if !again { top.refresh(surroundings) }
    let effects = run(top.begin(surroundings), from: number)
    return top.wantsTicks ? effects + [.startTimer("tick", after: .milliseconds(500))] : effects
  }

  func keepDraft(of screen: any ConsoleScreen) {
    if let draft = screen.draft { environment.files.saveDraft(draft.text, named: draft.name) }
  }
}
