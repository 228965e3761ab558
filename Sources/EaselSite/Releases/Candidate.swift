import CSys
import EaselContent
import EaselFiles
import EaselModel
import EaselProcess
import EaselRuntime
import Glibc
import Synchronization

/// The program of a release in its trial. It is asked only through commands and fields that every later release keeps.
struct Candidate {
  let program: String
  let directory: StateDirectory

  final class Engine: Sendable {
    private let child: ChildProcess
    private let status = Mutex<ExitStatus?>(nil)
    private let log: String

    fileprivate init(_ child: ChildProcess, log: String) {
      self.child = child
      self.log = log
      Task.detached {
        let ended = await child.wait()
        self.status.withLock { $0 = ended }
      }
    }

    /// How it has ended, with its last words; nil while it runs.
    var end: String? {
      status.withLock { $0 }.map { status in
        (["\(status)"]
          + (TextFile.read(log) ?? "").split(separator: "\n").suffix(2).map { $0.prefix(250) }.map(String.init))
          .joined(separator: "; ")
      }
    }

    func stop() { try? blocking { [child] in await child.terminate(graceSeconds: 20) } }
  }

  private func launch(_ words: [String]) -> ChildProcess.Launch {
    var launch = ChildProcess.Launch([program, "--state", directory.path] + words)
    launch.environment = ProcessEnvironment.current().merging([Launcher.trialVariable: "1"]) { $1 }
    launch.directory = "/"
    return launch
  }

  func output(_ words: String...) throws -> JSON {
    do {
      return try JSON(parsing: Program.output(of: launch(words + ["-o", "json"]), input: nil, timeoutSeconds: 30))
    } catch {
      throw EaselError(
        .failed, .upgradeFailed,
        "its command \(words.joined(separator: " ")) fails: \(EaselError(wrapping: error).message)")
    }
  }

  func startEngine() throws -> Engine {
    let path = directory.releases + "/trial.log"
    unlink(path)
    let log = csys_open_append(path, 0o600)
    defer { close(log) }
    // A simulated site's clock would otherwise leap to the next window.
    var launch = launch(["engine", "--pace", "1"])
    launch.output = .descriptor(log)
    launch.errors = .descriptor(log)
    return Engine(try ChildProcess(launch), log: path)
  }

  /// What the site lacks under this release and had before; nil if nothing.
  func problem(comparedWith before: SiteSnapshot) -> String? {
    do {
      let engine = try output("engine", "status")
      guard engine.running == true, engine.lastEnd == .null else { return "its engine does not lead the site" }
      let clusters = try output("get", "clusters").items.array ?? []
      if let lost = before.clusters.first(where: { old in
        !clusters.contains { $0.metadata.uid == .string(old.uid.text) }
      }) {
        return "it does not list the cluster \(lost.name)"
      }
      let isReal = before.site.spec.simulation == nil
      let hosts = try output("get", "hosts").items.array ?? []
      let ready = Set(
        hosts.filter { $0.status.phase == "Ready" && (!isReal || $0.status.seenBy == engine.epoch) }.map(
          \.metadata.name))
      if let lost = before.hosts.first(where: { $0.status.phase == .ready && !ready.contains(.string($0.name)) }) {
        return "it does not reach the host \(lost.name)"
      }
      // A site that no longer reaches its fleet could not be told anything again.
      guard let membership = before.membership, membership.spec.url != nil, membership.status.problem == nil else {
        return nil
      }
      let status = try output("fleet", "status").status
      let hasSynced = status.syncedAt.string.flatMap { Timestamp($0) } != membership.status.syncedAt
      return hasSynced && status.problem == .null
        ? nil : "it does not sync with the fleet: \(status.problem.message.string ?? "no result")"
    } catch { return EaselError(wrapping: error).message }
  }
}
