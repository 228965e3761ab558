internal import EaselAgentProtocol
internal import EaselModel
internal import EaselProcess
internal import Synchronization

/// One connection to `easel serve`. Any thread can send; a thread of its own hands the frames to those that wait.
final class Connection: Sendable {
  private struct State {
    var nextID = 1
    var waiting: [Int: (frames: [Frame], wakeup: Wakeup)] = [:]
    var failure: EaselError?
  }

  /// A snapshot of 10,000 hosts with their machines has about 40 MB.
  private static let replyLimit = 2 << 30

  let greeting: Greeting
  let channel: FrameChannel
  private let state = Mutex(State())

  /// - Parameter onChange: called when the site reports a change, and when the connection ends.
  init(_ transport: Transport, isFirst: Bool, options: SessionOptions, onChange: @escaping @Sendable () -> Void) throws
  {
    let name = transport.name
    let stream: Transport.Stream
    do { stream = try transport.open(isFirst) } catch { throw Self.lost("cannot connect to \(name)", "\(error)") }
    channel = FrameChannel(input: stream.input, output: stream.output)
    // A login shell may print before the program starts.
    var first: Frame?
    repeat {
      first = channel.read(limit: 1 << 20)
    } while first.map { $0.id != 0 || !["easel", "error"].contains($0.word) } ?? false
    guard let greeting = try? first?.decode(Greeting.self) else {
      let (status, errors) = stream.end()
      throw (try? first?.decode(EaselError.self)) ?? Self.explain(name, status: status, errors: errors)
    }
    self.greeting = greeting
    stream.didGreet()
    let own = Greeting(hasSite: false)
    guard own.version >= greeting.oldestVersion, greeting.version >= own.oldestVersion else {
      _ = stream.end()
      throw greeting.difference(
        "the two speak different protocols", at: name, upgradesSite: greeting.version < own.version)
    }
    try channel.write(0, "hello", Hello(build: .current, options: options))
    onOwnThread { [self] in
      while let frame = channel.read(limit: Self.replyLimit) {
        if frame.word == "changed" { onChange() }
        state.withLock { state in
          state.waiting[frame.id]?.frames.append(frame)
          state.waiting[frame.id]?.wakeup.signal()
        }
      }
      channel.endOutput()
      let failure = Self.lost("the connection to \(name) was lost", stream.end().errors)
      state.withLock { state in
        state.failure = failure
        for waiter in state.waiting.values { waiter.wakeup.signal() }
      }
      onChange()
    }
  }

  var isOpen: Bool { state.withLock { $0.failure == nil } }

  /// Returns the frame with the reply, or throws the site's error.
  func exchange(_ name: String, _ arguments: some Encodable, observer: RequestObserver) throws -> Frame {
    let wakeup = Wakeup()
    let id = state.withLock { state in
      defer { state.nextID += 1 }
      state.waiting[state.nextID] = ([], wakeup)
      return state.nextID
    }
    defer { state.withLock { $0.waiting[id] = nil } }
    try channel.write(id, name, arguments)
    while true {
      let (frames, failure) = state.withLock { state in
        defer { state.waiting[id]?.frames = [] }
        return (state.waiting[id]?.frames ?? [], state.failure)
      }
      for frame in frames {
        switch frame.word {
        case "reply": return frame
        case "error": throw try frame.decode(EaselError.self)
        case "question": try channel.write(id, "answer", (try? frame.decode(RequestEvent.self)).flatMap(observer))
        default:
          if (try? frame.decode(RequestEvent.self)).flatMap(observer) == false {
            try channel.write(id, "answer", false)
          }
        }
      }
      if let failure { throw failure }
      wakeup.wait(milliseconds: 1000)
    }
  }

  private static func lost(_ what: String, _ errors: String) -> EaselError {
    let reason =
      errors.split(whereSeparator: \.isNewline).last.map { ": \($0.trimmed.escapingControls.prefix(300))" } ?? ""
    return EaselError(.failed, .connectionLost, what + reason)
  }

  private static func explain(_ name: String, status: Int32?, errors: String) -> EaselError {
    if errors.contains("has no verb \"serve\"") {
      return EaselError(
        .failed, .releaseDiffers, "the Easel at \(name) is too old to serve its site", advice: "upgrade it there")
    }
    guard status == 127 else { return lost("cannot connect to \(name)", errors) }
    if errors.contains(/sudo: (command )?not found|command not found: sudo/) {
      return EaselError(
        .failed, .connectionLost, "there is no sudo at \(name)", advice: "install it there, or use ssh:// as root")
    }
    return EaselError(
      .failed, .connectionLost, "there is no easel on the PATH at \(name)", advice: "install its package there")
  }
}

extension Greeting {
  /// Says which side must be upgraded.
  func difference(_ problem: String, at name: String, upgradesSite: Bool) -> EaselError {
    EaselError(
      .failed, .releaseDiffers, "\(name) runs Easel \(build), this is \(Build.current): \(problem)",
      advice: upgradesSite ? "upgrade Easel on the site's machine" : "upgrade Easel on this machine")
  }
}
