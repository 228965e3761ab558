import EaselHosts
import EaselModel
import EaselProcess

/// Keeps the gateway running for the site's registered hosts while the engine does, also after a reboot or a restore.
final class GatewaySupervisor {
  private let gateway: Gateway
  private let log: EngineLog
  private var admitted: [String: Host.Spec]?
  private var loop: Task<Void, Never>?

  init(_ gateway: Gateway, log: EngineLog) { (self.gateway, self.log) = (gateway, log) }

  /// - Parameter hosts: all of the site.
  func update(_ hosts: some Sequence<Host>) {
    let registered = hosts.filter { $0.spec.tunnel != nil }
    let specs = Dictionary(registered.map { ($0.name, $0.spec) }) { first, _ in first }
    guard specs != admitted, !registered.isEmpty || gateway.exists else { return }
    admitted = specs
    loop?.cancel()
    loop = Task { [gateway, log, previous = loop] in
      await previous?.value
      var lastError = ""
      repeat {
        do { try await gateway.reconcile(hosts: registered, now: .wallClock()) } catch {
          if "\(error)" != lastError, !Task.isCancelled { log.write("gateway: \(error)") }
          lastError = "\(error)"
        }
      } while (try? await Task.sleep(for: .seconds(15))) != nil
    }
  }

  /// sshd keeps running.
  func end() { loop?.cancel() }
}

extension StateDirectory {
  package var gateway: Gateway { Gateway(state: path, program: ThisMachine.program()) }
}
