internal import CSys
internal import EaselModel
internal import EaselProcess
internal import Glibc
internal import Synchronization

/// A way to start `easel serve` and to talk to it.
package struct Transport: Sendable {
  package struct Stream: Sendable {
    let input: Int32
    let output: Int32
    /// Called when the greeting has arrived.
    let didGreet: @Sendable () -> Void
    /// Closes the descriptors, and returns the exit status and the last errors of the program, if there is one.
    let end: @Sendable () -> (status: Int32?, errors: String)
  }

  /// For messages.
  package let name: String
  /// Only the first connection may ask the user, for example for a password.
  let open: @Sendable (_ isFirst: Bool) throws -> Stream

  /// `ssh://[USER@]HOST[:PORT][/STATE]`, the same with `ssh+sudo://`, or `unix:///PATH`.
  package init(url: String) throws {
    if url.hasPrefix("unix:///") {
      self.init(socket: String(url.dropFirst("unix://".count)))
      return
    }
    let arguments = try Self.sshArguments(url)
    // ssh ends a connection that has been silent for 15 seconds. JSON compresses to about a twentieth.
    let options = [
      "Compression=yes", "ServerAliveInterval=5", "ServerAliveCountMax=3", "ConnectTimeout=10",
      "ClearAllForwardings=yes", "RemoteCommand=none",
    ]
    self.init(name: url) { isFirst in
      ["ssh", "-T"] + (options + (isFirst ? [] : ["BatchMode=yes"])).flatMap { ["-o", $0] } + arguments
    }
  }

  package static func sshArguments(_ url: String) throws -> [String] {
    if case let address = RemoteAddress(url), address.login != nil {
      throw EaselError(
        .usage, .invalidURL, "the address \(address) has a password",
        advice: "leave it out, and use a key or let ssh ask")
    }
    let parts = url.split(separator: "://", maxSplits: 1)
    let rest = parts.count == 2 ? parts[1] : ""
    let authority = rest.prefix { $0 != "/" }
    let state = rest.dropFirst(authority.count)
    let user = authority.lastIndex(of: "@").map { authority[..<$0] }
    var (host, port) = (authority.dropFirst(user.map { $0.count + 1 } ?? 0), Substring?.none)
    if let colon = host.lastIndex(of: ":"), !host.hasSuffix("]") {
      (host, port) = (host[..<colon], host[colon...].dropFirst())
    }
    if host.hasPrefix("["), host.hasSuffix("]") {
      host = host.dropFirst().dropLast()
    } else if host.contains(":") {
      host = ""
    }
    func isWord(_ text: Substring) -> Bool {
      !text.isEmpty && !text.hasPrefix("-")
        && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-._:@%".contains($0)) }
    }
    guard parts.first == "ssh" || parts.first == "ssh+sudo", isWord(host), user.map(isWord) ?? true,
      port.map({ (1...65_535).contains(Int($0) ?? 0) }) ?? true
    else {
      throw EaselError(
        .usage, .invalidSiteAddress, "\"\(url)\" is not the address of a site",
        advice: "use ssh://USER@HOST, optionally with :PORT and the path of a state directory")
    }
    let command =
      (parts[0] == "ssh" ? "" : "sudo -n ") + "easel " + (state.count > 1 ? "--state \(String(state).shellWord) " : "")
      + "serve"
    return (user.map { ["-l", String($0)] } ?? []) + (port.map { ["-p", String($0)] } ?? []) + [
      "--", String(host), command,
    ]
  }

  package init(socket path: String) {
    name = path
    open = { _ in
      let socket = csys_unix_connect(path)
      guard socket >= 0 else { throw SystemError("connect") }
      return Stream(input: socket, output: socket, didGreet: {}) {
        close(socket)
        return (nil, "")
      }
    }
  }

  /// A program with `easel serve` on its standard streams.
  package init(name: String, command: @escaping @Sendable (_ isFirst: Bool) -> [String]) {
    self.name = name
    open = { isFirst in
      let (requests, replies, errors) = (try Self.pipe(), try Self.pipe(), try Self.pipe())
      defer { for descriptor in [requests.read, replies.write, errors.write] { close(descriptor) } }
      var launch = ChildProcess.Launch(command(isFirst))
      (launch.input, launch.output, launch.errors) = (
        .descriptor(requests.read), .descriptor(replies.write), .descriptor(errors.write)
      )
      launch.sharesTerminal = isFirst
      let child: ChildProcess
      do { child = try ChildProcess(launch) } catch {
        for descriptor in [requests.write, replies.read, errors.read] { close(descriptor) }
        throw error
      }
      let log = ErrorLog(errors.read, echoes: isFirst && isatty(2) == 1)
      return Stream(input: replies.read, output: requests.write, didGreet: log.endEcho) {
        for descriptor in [requests.write, replies.read] { close(descriptor) }
        guard case .exited(let status)? = try? blocking({ await child.wait() }) else { return (nil, log.text) }
        return (status, log.text)
      }
    }
  }

  private static func pipe() throws -> (read: Int32, write: Int32) {
    var ends: [Int32] = [-1, -1]
    guard csys_pipe(&ends, false) == 0 else { throw SystemError("make a pipe") }
    return (ends[0], ends[1])
  }
}

/// The end of a program's standard error.
private final class ErrorLog: Sendable {
  private let bytes = Mutex<[UInt8]>([])
  private let ended = Wakeup()
  private let echoes: Atomic<Bool>

  /// - Parameter echoes: errors are also shown until `endEcho`: ssh asks there to touch a key or to open a link.
  init(_ descriptor: Int32, echoes: Bool) {
    self.echoes = Atomic(echoes)
    onOwnThread { [self] in
      var buffer = [UInt8](repeating: 0, count: 4096)
      while case let count = read(descriptor, &buffer, buffer.count), count > 0 {
        bytes.withLock { $0 = ($0 + buffer[..<count]).suffix(2000) }
        let text = String(decoding: buffer[..<count].filter { $0 != 13 }, as: UTF8.self).escapingControls
        if self.echoes.load(ordering: .relaxed) { _ = FrameChannel.write(Array(text.utf8)[...], to: 2) }
      }
      close(descriptor)
      ended.signal()
    }
  }

  @Sendable func endEcho() { echoes.store(false, ordering: .relaxed) }

  /// A master connection of ssh can keep the stream open, so this waits only briefly for its end.
  var text: String {
    ended.wait(milliseconds: 200)
    return String(decoding: bytes.withLock { $0 }, as: UTF8.self)
  }
}
