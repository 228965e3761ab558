import EaselModel
import EaselProcess
import EaselRuntime
import EaselSite
import FoundationEssentials
import Glibc
import Synchronization
import Testing

/// A real site whose engine is the program itself: it is started again whenever it dies.
final class TestSite: Sendable {
  private static let user = Actor(name: "test")

  let folder: String
  let gate: LocalSite
  private let engine = Mutex<ChildProcess?>(nil)

  init(in folder: String) throws {
    self.folder = folder
    let directory = StateDirectory(given: folder)
    let store = try SiteFounding.found(
      in: directory, name: "test", simulation: nil, contentDirectory: nil, as: Self.user)
    gate = LocalSite(directory: directory, store: store, starter: nil)
  }

  /// Until the task is cancelled.
  func runEngine() async throws {
    while !Task.isCancelled {
      let child = try ChildProcess(ChildProcess.Launch([easelProgram, "--state", folder, "engine"]))
      engine.withLock { $0 = child }
      await withTaskCancellationHandler {
        _ = await child.wait()
      } onCancel: {
        child.signal(SIGKILL)
      }
    }
  }

  func killEngine() { engine.withLock { $0 }?.signal(SIGKILL) }

  func snapshot() throws -> SiteSnapshot { try gate.snapshot() }

  @discardableResult
  func submit(_ intent: Intent, secrets: [String: Secret] = [:]) throws -> Submission {
    let sealed = intent.sealedObject.map { [$0: secrets] } ?? [:]
    return try gate.submit([intent], sealing: sealed, as: Self.user, placing: { $1 })[0]
  }

  /// Submits a change and waits until it is done.
  ///
  /// - Returns: why it is not, when the engine waits for an operator or the time is over.
  func bringAbout(_ intent: Intent, within seconds: Double) async throws -> String? {
    let name = try #require(try submit(intent).operation).name
    let end = ContinuousClock.now + .seconds(seconds)
    while let operation = try snapshot().operations.first(named: name) {
      if operation.status.phase == .succeeded { return nil }
      if operation.status.phase.isFinal || operation.status.phase == .stopped || ContinuousClock.now > end {
        return "\(name) is \(operation.status.phase): \(operation.status.message)\n\(logs)"
      }
      try await Task.sleep(for: .milliseconds(300))
    }
    return "\(name) was forgotten"
  }

  /// The last lines of each task.
  private var logs: String {
    let files = ((try? FileManager.default.subpathsOfDirectory(atPath: "\(folder)/logs")) ?? []).sorted()
    return files.compactMap { file in
      (try? String(contentsOfFile: "\(folder)/logs/\(file)", encoding: .utf8)).map { "== \(file)\n\($0.suffix(600))" }
    }.joined()
  }
}
