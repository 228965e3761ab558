internal import EaselModel
package import EaselSiteAPI
package import EaselAppliance
package import EaselTerminal

/// The entry point of the console.
package enum Console {
  /// A template key file with all actions and their current keys.
  package static var keyFile: String { KeyBook().file }

  /// Runs the console on the terminal until the user quits. Running operations continue; they are listed after the
  /// screen is closed.
  ///
  /// Call it on the main thread, before other threads start (see `UILoop.run`). Everything from outside is in
  /// `environment`.
  ///
  /// - Returns: the exit status: 0, or 129 and 143 after a hang-up or a SIGTERM.
  /// - Throws: `TerminalError` if there is no usable terminal; `PlainConsole` is the alternative.
  package static func run(_ environment: ConsoleEnvironment, options: TerminalOptions) throws -> Int32 {
    var options = options
    if let mouse = environment.settings.mouse ?? environment.mouse { options.mouse = mouse }
    let mailbox = Mailbox<ConsoleMessage>()
    var environment = environment
    environment.post = { mailbox.post(newest: $0, topic: "site") }
    environment.preferences.watchThemes { mailbox.post(.themeChanged($0)) }
    return try UILoop.run(ConsoleApp(environment), mailbox: mailbox, options: options).status
  }

  /// A text of the engine, with its times as people read them.
  package static func prose(_ text: String) -> String { Words.prose(text) }

  /// The overview as text, for `easel status`.
  package static func overview(
    of update: SiteUpdate, _ monitoring: Monitoring, width: Int, isUnicode: Bool, program: String
  ) -> String {
    var site = SiteView(update.snapshot, events: update.events.reversed())
    site.details.monitoring = monitoring
    var panes = OverviewPanes(site: site)
    panes.program = program
    let lines = OverviewLayout.column(panes, width: width)
    // Findings and their commands are never cut.
    let findings = lines.prefix { !$0.spans.isEmpty }.map { CellText.sanitised(($0.spans + $0.trailing).plainText) }
    let grid = Grid(size: Size(width: width, height: lines.count), glyphs: isUnicode ? .unicode : .ascii)
    lines.draw(on: grid.canvas)
    let rest = grid.text.split(separator: "\n", omittingEmptySubsequences: false).dropFirst(findings.count)
    return (findings + rest.map { String($0.dropFirst()) }).joined(separator: "\n")
  }

  /// Runs the console of a box; see `BoxApp.init`.
  package static func run(
    box service: any BoxService, siteConsole: [String], remoteUser: String?, options: TerminalOptions,
    blocking: @escaping @Sendable (@escaping @Sendable () -> Void) -> Void
  ) throws -> Int32 {
    let mailbox = Mailbox<BoxApp.Message>()
    let app = BoxApp(service: service, siteConsole: siteConsole, remoteUser: remoteUser, blocking: blocking) {
      mailbox.post($0)
    }
    return try UILoop.run(app, mailbox: mailbox, options: options).status
  }
}
