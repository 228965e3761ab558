import EaselAgentProtocol
import EaselModel
import EaselSiteAPI

let engineCommand = CommandDefinition(
  name: "engine", summary: "Run the engine in the foreground, or show its status",
  discussion:
    "You rarely need to start it yourself: every change starts one, which runs until nothing is left to do.\n"
    + "To keep one running all the time, enable the systemd unit easel-engine.service of the package.",
  options: [
    .flag("until-idle", "Exit when every host has been checked, no operation can continue and no console is open"),
    .value("pace", "PACE", "On a simulated site: max, or how many times faster than real time (default max)"),
    .flag("verbose", "Log the reasons of every decision"),
  ],
  subcommands: [
    CommandDefinition(name: "status", summary: "Show which engine leads the site", formats: OutputFormat.structures) {
      invocation in
      try invocation.site.connect(SessionOptions(readsHistory: false))
      let (site, engine) = (invocation.site, try invocation.site.send(GetEngine()))
      let (lease, build) = (engine.lease, engine.leader?.build)
      let waiting = engine.isLeading ? [] : try site.snapshot().operations.filter(\.status.phase.isMoving)
      let status = EngineStatus(
        running: engine.isLeading, epoch: lease.epoch, holder: lease.holder, version: build?.version,
        build: build?.digest,
        waiting: waiting.map(\.name), lastEnd: engine.end)
      try invocation.print(status) {
        guard engine.isLeading else {
          let what =
            waiting.isEmpty ? "no engine is running; the next change starts one" : site.text(.standstill(of: waiting))
          return Terminal.out(
            "\(what) (last epoch \(lease.epoch))" + (engine.end.map { "\n\($0.reason) (\($0.at))" } ?? ""))
        }
        Terminal.out("leading: \(lease.holder), epoch \(lease.epoch), lease until \(lease.expiresAt)")
        if let blocker = engine.end { Terminal.out(blocker.reason) }
        warnOfBuild(engine, site)
      }
    }
  ]
) { invocation in
  let isRemote = try invocation.has("site") || invocation.site.connect().stateDirectory == nil
  // Advice names this command, also for users who cannot open the state.
  if isRemote {
    guard invocation.has("until-idle") else {
      throw invocation.usage(
        "an engine runs on the site's own machine, as its owner: add --until-idle to start it there")
    }
    try invocation.site.send(StartEngine(verifies: true))
    return Terminal.out("an engine runs at the site")
  }
  try invocation.site.backend?.runEngine(
    state: invocation.site.state, untilIdle: invocation.has("until-idle"), verbose: invocation.has("verbose"),
    pace: pace(invocation))
}

private struct EngineStatus: Encodable {
  var kind = "EngineStatus"
  var running: Bool
  var epoch: Int64
  var holder: String
  /// Of the engine that runs; absent where none does, or it does not say.
  var version: String?
  var build: String?
  /// Operations that do not go on because no engine runs.
  var waiting: [String]
  /// Why the last one ended, or the one that leads does not go on, where that is not in order.
  var lastEnd: EngineEnd?
}

/// Nil is "as fast as possible".
func pace(_ invocation: Invocation) throws -> Double? {
  guard let text = invocation.value("pace"), text != "max" else { return nil }
  guard let factor = Double(text), factor > 0, factor <= 1_000_000 else {
    throw invocation.usage("--pace takes max or a number such as 60, not \"\(text)\"")
  }
  return factor
}
