internal import EaselModel
internal import EaselTerminal

/// How the use of CPUs, memory and disks is shown.
enum UsageText {
  static func percent(_ fraction: Double) -> String { "\(Int((fraction * 100).rounded()))%" }

  /// By default the kubelet evicts pods when its image disk is 85% full, or its own 90%.
  static func style(_ fraction: Double) -> Style { fraction >= 0.95 ? .critical : fraction >= 0.85 ? .warning : .plain }

  static func cell(_ fraction: Double?) -> TableCell {
    fraction.map { TableCell(percent($0), style($0)) } ?? TableCell("-", .muted)
  }

  /// Adds the section of a host's page.
  ///
  /// - Parameter result: nil before the first response.
  static func add(_ result: Result<HostUsage, EaselError>?, of host: Host, to page: inout PageText) {
    page.heading(tr("Usage"))
    switch result {
    case nil: page.text(tr("Asking \(host.name) ..."), .muted)
    case .failure(let error): page.text(tr("unknown: \(error.message)"), .stale)
    case .success(let usage):
      if let cpu = usage.cpu {
        let cores = host.status.inventory.map {
          tr($0.cpuCount, one: "\($0.cpuCount) core", other: "\($0.cpuCount) cores")
        }
        page.fact(tr("CPU"), padded(cpu) + (cores.map { "  " + $0 } ?? ""), style(cpu))
      }
      if let memory = usage.memory {
        add(tr("Memory"), memory, to: &page)
      } else {
        page.fact(tr("CPU and memory"), tr("not reported by this agent: upgrade it (u)"), .muted)
      }
      // The hardware tab has all of them.
      for disk in usage.disks.sorted(by: { $0.usage.fraction > $1.usage.fraction }).prefix(3) {
        add(tr("Disk \(disk.mountPoint)"), disk.usage, to: &page)
      }
    }
  }

  private static func add(_ label: String, _ amount: HostUsage.Amount, to page: inout PageText) {
    let bytes = tr("\(Words.bytes(amount.usedBytes)) of \(Words.bytes(amount.totalBytes))")
    page.fact(label, "\(padded(amount.fraction))  \(bytes)", style(amount.fraction))
  }

  private static func padded(_ fraction: Double) -> String {
    let text = percent(fraction)
    return text + String(repeating: " ", count: max(0, 4 - text.count))
  }
}
