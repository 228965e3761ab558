extension Cluster {
  /// When a cluster may be disrupted, and how its hosts are patched. A change of it needs no operation.
  package struct Maintenance: Codable, Sendable, Hashable {
    package var windows: [MaintenanceWindow]?
    /// Such as `Europe/Berlin`; nil for UTC.
    package var timeZone: String?
    /// What `easel patch cluster` runs with `sh` as root on each host.
    package var patchCommand: String?
    /// False keeps the pods of the check out of the cluster; nil for true.
    package var checkPods: Bool?

    package init() {}

    package var hasWindows: Bool { windows?.isEmpty == false }
    package var zoneName: String { timeZone ?? "UTC" }
    package var windowsText: String {
      hasWindows ? "\((windows ?? []).map(\.description).joined(separator: "; ")) (\(zoneName))" : "none"
    }

    /// The earliest time from `now` on at which work of that length ends inside the windows. Windows that touch count as one.
    /// Nil if none is long enough, or if the system lacks the time zone.
    package func nextStart(from now: Timestamp, lasting seconds: Double) -> Timestamp? {
      guard let zone = TimeZoneRules.named(zoneName) else { return nil }
      let today = now.milliseconds / 86_400_000
      var spans: [(start: Timestamp, end: Timestamp)] = []
      // Two weeks, as the start of summer time can shorten a window.
      for day in (today - 2)...(today + 15) {
        func time(_ minute: Int) -> Timestamp {
          Timestamp(milliseconds: zone.time(ofLocal: day * 86_400 + Int64(minute) * 60) * 1000)
        }
        for window in windows ?? [] where window.days.contains(Self.weekday(of: day)) {
          spans.append((time(window.minutes.lowerBound), time(window.minutes.upperBound)))
        }
      }
      var (start, end) = (now, now)
      for span in spans.sorted(by: <) where span.end > end {
        (start, end) = (span.start > end ? span.start : start, span.end)
        if end.seconds(since: start) >= seconds { return start }
      }
      return nil
    }

    /// `Sat 2026-01-03 02:00 Europe/Berlin`.
    package func localText(of time: Timestamp) -> String {
      let local = time.adding(seconds: Double(TimeZoneRules.named(zoneName)?.offset(at: time.milliseconds / 1000) ?? 0))
      let day = MaintenanceWindow.dayNames[Self.weekday(of: local.milliseconds / 86_400_000)]
      return "\(day.prefix(3)) \(local.description.prefix(16).replacing("T", with: " ")) \(zoneName)"
    }

    private static func weekday(of day: Int64) -> Int { Int((day % 7 + 10) % 7) }
  }
}

extension Cluster.Spec {
  package var runsCheckPods: Bool { maintenance.checkPods != false }
}

extension Cluster {
  /// - Throws: `NotApplicable` (refused) if they are turned off.
  package func requireCheckPods() throws {
    guard !spec.runsCheckPods else { return }
    throw EaselError(
      .refused, .notApplicable, "the check's pods are turned off in cluster \(name)",
      advice: "turn them on with: \(easel: "set cluster \(name) --check-pods on")")
  }
}
