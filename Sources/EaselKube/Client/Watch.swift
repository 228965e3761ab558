import EaselModel
import EaselProcess

/// All that happens to the objects of a kind, without end: first each object that is there, then each change.
///
/// It goes on where it was when the connection is cut, and lists again when the server has forgotten that place. Whoever keeps what
/// it tells has the truth: what was deleted meanwhile is told too, and nothing twice.
package struct Watch: AsyncSequence, Sendable {
  package enum Event: Sendable, Hashable {
    /// An object is new or has changed.
    case changed(KubeObject)
    /// An object is gone; where nobody saw it go, only its kind, name and namespace are known.
    case deleted(KubeObject)
    /// All there is has been told.
    case current
    /// The server does not answer, so what was told may be old. Ends with `current`.
    case stale(EaselError)
  }

  let client: KubeClient
  let selection: Selection

  package func makeAsyncIterator() -> Iterator { Iterator(client: client, selection: selection) }

  package struct Iterator: AsyncIteratorProtocol {
    private struct Place: Hashable {
      var namespace: String?
      var name: String
    }

    private let client: KubeClient
    private let selection: Selection
    /// While all there is is read.
    private var list: ObjectList.Iterator?
    private var listed: Set<Place> = []
    /// Up to which version of the cluster all is told, once there is no list any more.
    private var version = ""
    /// The running answer.
    private var lines: Lines.Iterator?
    private var start = ContinuousClock.now
    /// The version of each object that was told last.
    private var told: [Place: String] = [:]
    /// The next one last.
    private var events: [Event] = []
    private var isStale = false
    private var failures = 0
    private var isPauseDue = false

    init(client: KubeClient, selection: Selection) {
      (self.client, self.selection) = (client, selection)
      list = ObjectList.Iterator(client: client, selection: selection)
    }

    /// - Throws: what does not pass by itself, such as `Forbidden`, or `CancellationError`.
    package mutating func next() async throws -> Event? {
      while true {
        if let event = events.popLast() { return event }
        do {
          if isPauseDue { try await client.retry.wait(afterFailures: failures) }
          isPauseDue = false
          if list != nil {
            try await readList()
          } else if lines == nil {
            try await connect()
          } else {
            try await readLine()
          }
        } catch let error as EaselError {
          try recover(from: error)
        }
      }
    }

    private mutating func readList() async throws {
      while let object = try await list?.next() {
        listed.insert(Place(namespace: object.namespace, name: object.name))
        if tell(object) { return }
      }
      version = list?.resourceVersion ?? ""
      let gone = told.keys.filter { !listed.contains($0) }
      for place in gone { told[place] = nil }
      events = [.current] + gone.map { .deleted(KubeObject(selection.kind, $0.name, in: $0.namespace)) }
      (list, listed, isStale) = (nil, [], false)
    }

    private mutating func connect() async throws {
      // The server ends it after this time; chance keeps all watches from ending at once.
      let seconds = Int.random(in: 300...600)
      let path = try await client.path(
        selection.kind, in: selection.namespace,
        [
          "watch": "true", "allowWatchBookmarks": "true", "resourceVersion": version, "timeoutSeconds": String(seconds),
          "labelSelector": selection.labels, "fieldSelector": selection.fields,
        ])
      let response = try await client.send(
        Request(path: path, headers: selection.headers(forList: false), patience: 0), "watching \(selection.kind)s")
      lines = Lines(response).makeAsyncIterator()
      start = .now
      if isStale { events = [.current] }
      isStale = false
    }

    private mutating func readLine() async throws {
      guard let line = try await lines?.nextBytes() else { return noteEnd() }
      guard let event = try? JSON(parsing: line), let type = event.type.string else {
        throw EaselError(.failed, .invalidAnswer, "watching \(selection.kind)s: the server sends no event")
      }
      let object =
        selection.metadataOnly && type != "ERROR" ? selection.object(event["object"]) : KubeObject(event["object"])
      if type == "ERROR" {
        throw Refusal(object.code.int ?? 500, object.json).error("watching \(selection.kind)s")
      }
      version = object.resourceVersion
      failures = 0
      switch type {
      case "BOOKMARK": break
      case "DELETED":
        told[Place(namespace: object.namespace, name: object.name)] = nil
        events = [.deleted(object)]
      default: tell(object)
      }
    }

    @discardableResult
    private mutating func tell(_ object: KubeObject) -> Bool {
      let place = Place(namespace: object.namespace, name: object.name)
      guard told.updateValue(object.resourceVersion, forKey: place) != object.resourceVersion else { return false }
      events = [.changed(object)]
      return true
    }

    private mutating func recover(from error: EaselError) throws {
      let isExpired = error.is(.expired)
      guard isExpired || error.isPassing else { throw error }
      noteEnd()
      if isExpired { (list, listed) = (ObjectList.Iterator(client: client, selection: selection), []) }
      // A cut is no news as long as the next connection stands.
      if failures > 1, !isStale {
        isStale = true
        events = [.stale(error)]
      }
    }

    /// An answer has ended, as each does some time; those that follow upon each other are failures, and come slower and slower.
    private mutating func noteEnd() {
      if lines != nil, start.duration(to: .now) > .seconds(10) { failures = 0 }
      lines = nil
      failures += 1
      isPauseDue = true
    }
  }
}
