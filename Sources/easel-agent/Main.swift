import CSys
import EaselAgent
import EaselAgentProtocol
import EaselHostPlan
import EaselProcess
import FoundationEssentials
import Glibc

/// `easel-agent` runs plans on its host.
@main struct EaselAgentMain {
  private static let usage = """
    usage: easel-agent COMMAND
      serve [--socket PATH]          relay the protocol between standard streams and the runner
      serve --foreground [--state DIR] [--socket PATH]
                                     also run the runner; for hosts without systemd
      runner [--state DIR] [--socket PATH]
                                     run plans; started by the systemd unit
      receive SHA256 SIZE [--state DIR]
                                     store a file from standard input in the content store;
                                     with -, digest and size are read from the first line
      send NAME OFFSET SITE EPOCH [--state DIR] [--outgoing DIR]
                                     write a file from /var/lib/easel-backup to standard output, for the site that owns
                                     the host; with -, the arguments are read from the first line
      forced-command [OPTIONS]       start `serve`, `api`, `volumes`, `receive -` or `send -`, whichever SSH_ORIGINAL_COMMAND
                                     asks for, and nothing else; for authorized_keys
      api                            relay the standard streams to the API server of this control plane
      volumes [--state DIR]          do a step of the backup or restore of a volume, as the first line of input asks
      pipe                           relay between restic, which starts it, and the site
      network REQUEST                check gateway, DNS, time and the targets of a request in JSON
      member VERB [ARGUMENT...]      observe, check or repair this member of a cluster; plans and polls run these
      inventory                      print the host's inventory as JSON
      install-unit [--place] [--authorize USER] [--prefix DIR]
                                     install and start the systemd unit; --place also copies
                                     this program to its path first
      uninstall [--purge] [--prefix DIR]
                                     remove all of that; --purge also removes the state
      version                        print build, protocol and architecture

    """

  static func main() async {
    _ = csys_ignore_signal(SIGPIPE, true)
    // There are secrets in memory: no core dump, no tracing by other users.
    _ = csys_set_not_dumpable()
    do {
      exit(try await run(Array(CommandLine.arguments.dropFirst())))
    } catch let wrong as Arguments.Wrong {
      complain("easel-agent: \(wrong.message)\n\(usage)")
      exit(2)
    } catch {
      complain("easel-agent: \(error)\n")
      exit(1)
    }
  }

  private static func run(_ raw: [String]) async throws -> Int32 {
    // restic appends arguments that are meant for rclone.
    if raw.first == "pipe" { return ResticProcess.pipe() }
    let arguments = try Arguments(
      raw, valued: ["--state", "--socket", "--prefix", "--authorize", "--grace", "--member", "--outgoing"],
      flags: ["--foreground", "--purge", "--place"])
    let state = arguments.options["--state"].map { StateFolder($0) } ?? .installed
    let prefix = arguments.options["--prefix"] ?? ""
    switch arguments.command {
    case "serve" where arguments.flags.contains("--foreground"):
      return try await Service(arguments, state).serveForeground()
    case "serve": return Relay.run(socketPath: arguments.options["--socket"] ?? AgentServer.installedSocket)
    case "runner": return try await Service(arguments, state).serveUnit()
    case "receive":
      try Sandbox.leave(toWrite: state.path, raw)
      let named = arguments.rest == ["-"] ? ContentReceiver.header(from: 0) : arguments.rest
      guard named.count == 2, let size = Int64(named[1]) else {
        throw Arguments.Wrong(message: "receive needs a SHA-256 and a size")
      }
      return ContentReceiver(state: state, digest: named[0], size: size).run(input: 0, output: 1)
    case "send":
      try Sandbox.leave(toWrite: state.path, raw)
      let asked = arguments.rest == ["-"] ? ContentReceiver.header(from: 0) : arguments.rest
      let folder = arguments.options["--outgoing"] ?? OutgoingFiles.folder
      return FileSender(state: state, folder: folder).run(asked, output: 1)
    case "forced-command":
      let asked = ProcessInfo.processInfo.environment["SSH_ORIGINAL_COMMAND"]
      guard let command = ForcedCommand(asked: asked, programs: ForcedCommand.programs()) else {
        complain("easel-agent: \(ForcedCommand.refusal)\n")
        return ForcedCommand.refusedStatus
      }
      // Options come from the line in authorized_keys, never from the client.
      let fixed = Array(raw.dropFirst())
      if geteuid() != 0, fixed.isEmpty { throw command.becomeRoot() }
      return try await run(command.arguments + fixed)
    case "member":
      guard let verb = arguments.rest.first.flatMap(MemberVerb.init) else {
        throw Arguments.Wrong(
          message: "member takes one of: \(MemberVerb.allCases.map(\.rawValue).joined(separator: ", "))")
      }
      for line in try await MemberCommand.run(verb, Array(arguments.rest.dropFirst())) { print(line) }
    case "volumes": try await VolumeCommand(state: state).run()
    case "api": try Relay.carryAPI()
    case "network":
      let request = try JSONDecoder().decode(NetworkRequest.self, from: Data((arguments.rest.first ?? "").utf8))
      print(String(decoding: try JSONEncoder().encode(await NetworkProbe().run(request)), as: UTF8.self))
    case "inventory":
      let encoder = JSONEncoder()
      encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
      print(String(decoding: try encoder.encode(HostInventory().read()), as: UTF8.self))
    case "install-unit":
      try Sandbox.leave(toWrite: prefix + Installation.unit, raw)
      let installation = Installation(
        prefix: prefix, authorizedUser: arguments.options["--authorize"])
      if arguments.flags.contains("--place") { try installation.placeBinary() }
      try await installation.install()
    case "uninstall":
      try Sandbox.leave(toWrite: prefix + Installation.unit, raw)
      try await Installation(prefix: prefix).uninstall(purge: arguments.flags.contains("--purge"))
    case "version", "--version":
      print("easel-agent \(AgentBuild.current) protocol \(AgentProtocol.version) \(HostInventory.architecture())")
    case "help", "--help", "-h": print(usage, terminator: "")
    default: throw Arguments.Wrong(message: "unknown command \"\(arguments.command)\"")
    }
    return 0
  }

  private static func complain(_ text: String) {
    let bytes = Array(text.utf8)
    _ = write(2, bytes, bytes.count)
  }
}
