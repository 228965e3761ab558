import CSys
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSite
import EaselSiteAPI
import Glibc

enum Route: CaseIterable { case inProcess, overPipe }

/// In all of these, a user is named after the role.
extension TestSite {
  func serveCommand(as role: UserRole) -> [String] {
    [Self.program, "--state", path, "serve", "--user", role.rawValue, "--role", role.rawValue]
  }

  func client(_ route: Route, as role: UserRole) throws -> any SiteClient {
    let command = serveCommand(as: role)
    if route == .overPipe { return try RemoteSite(Transport(name: "the pipe") { _ in command }) }
    return SiteHandler(StateDirectory(given: path), engineProgram: Self.program) {
      SiteUser(Actor(name: role.rawValue), role: role)
    }
  }

  /// Runs a command line against `easel serve` on a socket.
  func easel(_ arguments: [String], as role: UserRole) async throws -> Run {
    let socket = parent + "/socket"
    _ = unlink(socket)
    let listener = csys_unix_listen(socket, 0o600)
    let accepted = Task { [command = serveCommand(as: role)] in
      let connection = try await onOwnThread { () -> Int32 in
        var waiting = pollfd(fd: listener, events: Int16(POLLIN), revents: 0)
        _ = poll(&waiting, 1, -1)
        return accept(listener, nil, nil)
      }
      guard connection >= 0 else { return }
      var launch = ChildProcess.Launch(command)
      (launch.input, launch.output) = (.descriptor(connection), .descriptor(connection))
      let server = try ChildProcess(launch)
      close(connection)
      _ = await server.wait()
    }
    var launch = ChildProcess.Launch([Self.program, "--site", "unix://" + socket] + arguments)
    (launch.input, launch.output, launch.errors) = (.null, .pipe, .pipe)
    launch.environment = Self.environment.merging(["XDG_CACHE_HOME": parent + "/cache"]) { $1 }
    let run = try await Self.end(of: ChildProcess(launch))
    // Ends the wait of a command that never connected.
    shutdown(listener, Int32(SHUT_RDWR))
    try await accepted.value
    close(listener)
    return run
  }

  func auditRecords(by role: UserRole) throws -> [AuditRecord] {
    try client(.inProcess, as: .viewer).send(ListAuditRecords()).filter {
      $0.actor.split(separator: " (").first == role.rawValue[...]
    }
  }
}
