import EaselHostPlan
import EaselKube
import EaselModel
import EaselProcess
import Synchronization

/// One client for each kubeconfig while somebody holds it, so that polls keep their connections and what they have discovered.
final class KubeClientCache: Sendable {
  private struct Entry { weak var client: KubeClient? }

  private let entries = Mutex<[String: Entry]>([:])

  func client(for kubeconfig: Secret?, _ access: () throws -> Access) throws -> KubeClient {
    let key = SHA256.hex((kubeconfig?.text ?? "").utf8)
    if let client = entries.withLock({ $0[key]?.client }) { return client }
    // The next poll comes soon.
    let client = try KubeClient(access(), retry: RetryPolicy(maxAttempts: 2))
    entries.withLock { entries in
      for (old, entry) in entries where entry.client == nil { entries[old] = nil }
      entries[key] = Entry(client: client)
    }
    return client
  }
}
