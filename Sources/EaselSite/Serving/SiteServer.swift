import EaselAgentProtocol
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import Synchronization

/// `easel serve`: hands the requests of one client to a handler. Each client has a process of its own, so none can harm another.
package final class SiteServer: Sendable {
  /// A request in progress.
  private final class Running: Sendable {
    let wakeup = Wakeup()
    /// The client's answer to a question; false after a progress event stops the request.
    let answer = Mutex<Bool??>(nil)
  }

  /// The bytes of one request. An administrator's can have the archives of profiles.
  package static func requestLimit(of role: UserRole) -> Int { role == .administrator ? 512 << 20 : 4 << 20 }
  package static let concurrencyLimit = 128

  private let directory: StateDirectory
  private let channel: FrameChannel
  private let user: @Sendable () throws -> SiteUser
  private let running = Mutex<[Int: Running]>([:])
  private let isClosed = Atomic(false)

  package init(
    _ directory: StateDirectory, input: Int32, output: Int32, user: @escaping @Sendable () throws -> SiteUser
  ) {
    (self.directory, self.user, channel) = (directory, user, FrameChannel(input: input, output: output))
  }

  /// Returns when the client is gone and its requests have ended.
  package func run() throws {
    let limit: Int
    do { limit = Self.requestLimit(of: try user().role) } catch {
      try channel.write(0, "error", EaselError(wrapping: error))
      throw error
    }
    // A login shell may have left a line unfinished.
    try channel.write(0, "easel", Greeting(hasSite: directory.heldSite), onNewLine: true)
    var (handler, isSameBuild, isFirst) = (SiteHandler(directory, user: user), false, true)
    while let frame = channel.read(limit: limit), frame.word != "goodbye" {
      defer { isFirst = false }
      do {
        guard !frame.isOversized else {
          throw EaselError(.usage, .tooLarge, "the request is too large: at most \(limit) bytes are read")
        }
        switch frame.word {
        case "hello" where isFirst:
          let hello = try frame.decode(Hello.self)
          (handler, isSameBuild) = (SiteHandler(directory, options: hello.options, user: user), hello.build == .current)
        case "watch": _ = handler.watch { [channel] in _ = try? channel.write(0, "changed", Done()) }
        case "answer":
          let (request, answer) = (running.withLock { $0[frame.id] }, try frame.decode(Bool?.self))
          request?.answer.withLock { $0 = .some(answer) }
          request?.wakeup.signal()
        case "": throw EaselError(.usage, .badRequest, "a request is a number, a name and JSON on one line")
        default:
          guard let type = SiteRequests.all.first(where: { $0.name == frame.word }) else {
            throw EaselError(
              .usage, .unknownRequest, "the site does not know the request \(frame.word.escapingControls)")
          }
          try start(type, frame, on: handler, checksFields: !isSameBuild)
        }
      } catch {
        try channel.write(
          frame.id, "error",
          error as? EaselError ?? EaselError(.usage, .badRequest, "the arguments of \(frame.word) cannot be read"))
      }
    }
    isClosed.store(true, ordering: .relaxed)
    while !running.withLock({ $0.isEmpty }) { Wakeup().wait(milliseconds: 20) }
  }

  private func start<Request: SiteRequest>(
    _ type: Request.Type, _ frame: Frame, on handler: SiteHandler, checksFields: Bool
  ) throws {
    let request = try frame.decode(type)
    // What a later release adds must not be ignored.
    if checksFields,
      let field = try frame.decode(JSON.self).fieldMissing(from: JSON(parsing: JSONWriter.encode(request)))
    {
      throw EaselError(
        .usage, .unknownRequest,
        "the site does not know the field \(field.escapingControls.prefix(200)) of \(type.name)")
    }
    let (id, state) = (frame.id, Running())
    try running.withLock { running in
      guard running.count < Self.concurrencyLimit, running[id] == nil else {
        throw EaselError(
          .failed, .tooManyRequests, "at most \(Self.concurrencyLimit) requests run at a time, each with its own number"
        )
      }
      running[id] = state
    }
    onOwnThread { [self] in
      defer { running.withLock { $0[id] = nil } }
      do {
        try channel.write(id, "reply", handler.send(request) { self.forward($0, of: id, state) })
      } catch { _ = try? channel.write(id, "error", EaselError(wrapping: error)) }
    }
  }

  private func forward(_ event: RequestEvent, of id: Int, _ state: Running) -> Bool? {
    guard case .hostKey = event else {
      _ = try? channel.write(id, "event", event)
      return !isClosed.load(ordering: .relaxed) && state.answer.withLock { $0 != .some(false) }
    }
    _ = try? channel.write(id, "question", event)
    while !isClosed.load(ordering: .relaxed) {
      if let answer = state.answer.withLock({ $0.take() }) { return answer }
      state.wakeup.wait(milliseconds: 200)
    }
    return nil
  }
}
