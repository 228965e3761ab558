package import EaselFleet
package import EaselModel
package import EaselSiteAPI

/// The console's dependencies and start-up options.
package struct ConsoleEnvironment: Sendable {
  var client: any SiteClient
  /// False opens the start page.
  package var hasSite: Bool
  /// At headquarters it takes the place of a site, with what the last sync has left.
  private(set) var fleet: (clone: Fleet, feed: FleetFeed)?
  var isStartPage: Bool { !hasSite && fleet == nil }
  var files: any UserFiles
  let transfers = Transfers()
  /// The content folder of a site that is created on the start page; nil for one of its own.
  package var newSiteContent: String?
  var preferences: any Preferences
  var process: any ConsoleProcess
  /// Nil offers no verbs of the command line.
  package var commandLine: (any CommandLineRunner)?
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
  /// Whether the mouse is on at start; nil lets the terminal decide.
  package var mouse: Bool?
  /// The user's keys: action and key names.
  package var keys: [String: [String]] = [:]
  /// The errors in that file.
  package var keyProblems: [String] = []
  /// The program name for displayed commands, with `--state DIR` if it is not the default.
  package var program = "easel"

  package init(
    client: any SiteClient, hasSite: Bool, files: any UserFiles, preferences: any Preferences,
    process: any ConsoleProcess, blocking: @escaping @Sendable (@escaping @Sendable () -> Void) -> Void
  ) {
    (self.client, self.hasSite, self.files) = (client, hasSite, files)
    (self.preferences, self.process, self.blocking) = (preferences, process, blocking)
  }

  package mutating func open(_ clone: Fleet) throws {
    let stamp = clone.stamp
    fleet = (clone, FleetFeed(try clone.view(), stamp: stamp, now: clock()))
  }
}
