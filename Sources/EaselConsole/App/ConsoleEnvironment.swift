package import EaselModel
package import EaselSiteAPI
internal import EaselSimulation
internal import EaselTerminal

/// The console's dependencies and start-up options.
package struct ConsoleEnvironment: Sendable {
  /// Access to the site; nil if there is none, which opens the start page.
  package var site: (any SiteAccess)?
  package var actor: Actor
  var services: Services
  var preferences: any Preferences
  var process: any ConsoleProcess
  /// Delivers an unsolicited message, only the newest of its kind; nil if there is no receiver.
  package var post: (@Sendable (ConsoleMessage) -> Void)?
  package var clock: @Sendable () -> Timestamp = { .wallClock() }
  /// The path of the state directory, for people.
  package var statePath = ""
  /// Runs blocking work (the store, ssh) on a thread outside Swift's pool; callbacks arrive on that thread.
  package var blocking: @Sendable (@escaping @Sendable () -> Void) -> Void
  /// The console's settings, and the errors in their file.
  package var settings = ConsoleSettings()
  /// Whether a terminal is available for programs.
  package var hasTerminal = true
  /// Whether the console runs in linear mode, where texts must not mention keys.
  var isLinear = false
  /// The program and arguments from `$PAGER` and `$EDITOR`; empty if not set.
  package var pager: [String] = []
  package var editor: [String] = []
  /// Whether the console ends after `BoxApp.idleSeconds` without a key, as on a box.
  package var endsWhenIdle = false
  /// Disables everything that changes something.
  package var isReadOnly = false
  /// Why the site is shown as a copy from when the console started.
  package enum CopyReason: Sendable {
    case diskIsFull, fileSystemIsReadOnly

    var words: String {
      switch self {
      case .diskIsFull: tr("the state disk is full: this is a read-only copy")
      case .fileSystemIsReadOnly: tr("the state disk is read-only: this is a copy")
      }
    }
  }
  package var copyReason: CopyReason?
  /// Whether the mouse is on at start; nil lets the terminal decide.
  package var mouse: Bool?
  /// The user's keys: action and key names.
  package var keys: [String: [String]] = [:]
  /// The errors in that file.
  package var keyProblems: [String] = []
  /// The program name for displayed commands, with `--state DIR` if it is not the default.
  package var program = "easel"

  package init(
    site: (any SiteAccess)?, actor: Actor, services: Services, preferences: any Preferences,
    process: any ConsoleProcess, blocking: @escaping @Sendable (@escaping @Sendable () -> Void) -> Void
  ) {
    self.site = site
    self.actor = actor
    self.services = services
    self.preferences = preferences
    self.process = process
    self.blocking = blocking
  }

  /// Plans changes as this console's user. Blocks.
  func plans(for changes: ChangeSet, in site: SiteSnapshot, detailed: Bool) throws -> [PlanPreview] {
    try services.planner.plans(for: changes.intents, in: site, as: actor, detailed: detailed, locate: changes.placing)
  }
}
