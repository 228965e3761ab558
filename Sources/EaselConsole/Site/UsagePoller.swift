internal import EaselModel
internal import EaselSiteAPI

/// Samples what hosts use while a page shows it. Each host has its own request, so a silent one delays no other.
struct UsagePoller {
  /// Seconds that a sample is shown while its host's next response is outstanding.
  private static let lifetime = 8.0

  /// The last sample of each host, or why its last request failed: an old sample is never shown.
  private(set) var results: [String: Result<HostUsage, EaselError>] = [:]
  private var receivedAt: [String: Timestamp] = [:]
  private var polling: [String: Polling] = [:]

  subscript(host: String) -> HostUsage? { try? results[host]?.get() }

  /// The requests that are due at this tick. Drops the samples of other hosts, and those that are no longer live.
  mutating func requests(for hosts: [String], _ environment: ConsoleEnvironment) -> [Request] {

    let now = environment.clock()
    results = results.filter { host, _ in
      hosts.contains(host) && (self[host] == nil || now.seconds(since: receivedAt[host] ?? .zero) < Self.lifetime)
    }
    return hosts.filter { polling[$0, default: Polling()].isDue() }.map { name in
      .send(GetUsage(host: name)) { .usage($0, host: name) }
    }
  }

  /// The next sample is due in 2 seconds, or in 5 if the host did not respond.
  mutating func take(_ result: Result<HostUsage, EaselError>, of host: String, at now: Timestamp) {
    (results[host], receivedAt[host]) = (result, now)
    let pause = self[host] == nil ? 10 : 3
    polling[host]?.end(pause: pause)
  }

}
