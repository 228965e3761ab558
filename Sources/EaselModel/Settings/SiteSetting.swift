/// An option of `easel site set` for unattended operation. The command, the console's forms and the audit record are derived from these.
package struct SiteSetting: Sendable {
  package let name: String
  package let placeholder: String
  package let help: String
  package var choices: [String] = []
  package var repeats = false
  /// Its values as they are typed.
  package let get: @Sendable (Site.Spec) -> [String]
  /// Takes at least one value.
  package let set: @Sendable (inout Site.Spec, [String]) throws -> Void

  package static let all: [SiteSetting] = [
    toggle("renew-certificates", "Renew certificates before they expire", \.automation.renewCertificates),
    choice(
      "repair",
      "What is repaired automatically: nothing, what is missing or stopped, or also what hangs or is full",
      \.automation.repair, Site.Automation.Repairs.allCases.map { ($0.rawValue, $0) }),
    SiteSetting(
      name: "repair-after", placeholder: "MINUTES",
      help: "Wait this many minutes before an automatic repair, if the cluster still works",
      get: { ["\($0.automation.repairAfterMinutes ?? Site.Automation.defaultRepairMinutes)"] },
      set: { spec, given in
        let minutes = given.last.flatMap { Int($0) } ?? -1
        spec.automation.repairAfterMinutes = minutes == Site.Automation.defaultRepairMinutes ? nil : minutes
      }),
    SiteSetting(
      name: "enforce", placeholder: "ITEM",
      help: "Also undo changes of this file or object, such as /etc/containerd/config.toml; none turns it off",
      repeats: true, get: { $0.automation.enforce ?? ["none"] },
      set: { $0.automation.enforce = $1 == ["none"] ? nil : $1 }),
    toggle(
      "follow-addresses", "Search the subnet for hosts that have a new address, and move their cluster",
      \.automation.followAddresses),
    SiteSetting(
      name: "replace-after", placeholder: "MINUTES",
      help: "Replace a machine with a free host after it has been dead this long, or never with 0",
      get: { ["\($0.automation.replaceAfterMinutes)"] },
      set: { $0.automation.replaceAfterMinutes = Int($1[$1.count - 1]) ?? -1 }),
    toggle(
      "health-gate", "Check quorum, test pods and add-ons between the nodes of most rolling operations",
      \.automation.healthGate),
    toggle("backup-volumes", "Include the volumes on the nodes in the backups of clusters", \.includesVolumes),
    list("backup-to", "TARGET", "Copy the site to \(BackupTarget.expectedText)", \.backupTargets),
    SiteSetting(
      name: "backup-key", placeholder: "KEY",
      help: "The public key for the copies; new creates one and prints its recovery key",
      get: { $0.backupKey.map { [$0.description] } ?? [] },
      set: { $0.backupKey = try BackupKey(option: "backup-key", $1[$1.count - 1]) }),
    list("notify", "RECEIVER", "Send alerts to \(Receiver.expectedText)", \.notify),
    list("heartbeat", "RECEIVER", "Send a heartbeat every minute to \(Receiver.expectedText)", \.heartbeat),
    SiteSetting(
      name: "metrics-file", placeholder: "FILE",
      help: "Write the metrics to this file every minute, for node-exporter; none turns it off",
      get: { [$0.metricsFile ?? "none"] }, set: { $0.metricsFile = $1 == ["none"] ? nil : $1.last }),
  ]

  /// The options that lead from one spec to the other.
  package static func options(from old: Site.Spec, to new: Site.Spec) -> [String] {
    all.filter { $0.get(old) != $0.get(new) }.flatMap { setting in
      setting.get(new).map { "--\(setting.name) \($0.shellWord)" }
    }
  }

  private typealias Field<Value> = WritableKeyPath<Site.Spec, Value> & Sendable

  private static func toggle(_ name: String, _ help: String, _ field: any Field<Bool>) -> SiteSetting {
    choice(name, help, field, [("off", false), ("on", true)])
  }

  private static func choice<Value: Equatable & Sendable>(
    _ name: String, _ help: String, _ field: any Field<Value>, _ choices: [(word: String, value: Value)]
  ) -> SiteSetting {
    let words = choices.map(\.word)
    return SiteSetting(
      name: name, placeholder: words.joined(separator: "|"), help: help, choices: words,
      get: { spec in choices.filter { $0.value == spec[keyPath: field] }.map(\.word) },
      set: { spec, given in
        guard let chosen = choices.first(where: { $0.word == given.last }) else {
          throw EaselError(
            .usage, .usage, "--\(name) takes \(words.joined(separator: " or ")), not \"\(given.last ?? "")\"")
        }
        spec[keyPath: field] = chosen.value
      })
  }

  private static func list<Value: TextCodable & Sendable>(
    _ name: String, _ placeholder: String, _ help: String, _ field: any Field<[Value]?>
  ) -> SiteSetting {
    SiteSetting(
      name: name, placeholder: placeholder, help: "\(help); none turns it off", repeats: true,
      get: { $0[keyPath: field]?.map(\.description) ?? ["none"] },
      set: { spec, given in
        spec[keyPath: field] = given == ["none"] ? nil : try given.map { try Value(option: name, $0) }
      })
  }
}
