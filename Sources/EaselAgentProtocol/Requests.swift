import EaselHostPlan
import EaselModel

/// Requests the state of a plan by its key.
package struct KeyRequest: Codable, Sendable, Hashable {
  package var key: String
  package var fence: Fence?
  /// The digests sent with the key. A plan with another digest is refused with `KeyReused`. Nil accepts any.
  package var digests: [String]?

  package init(key: String, fence: Fence?, digests: [String]? = nil) {
    (self.key, self.fence, self.digests) = (key, fence, digests)
  }
}

/// Runs a read-only plan and returns its captured output. Steps that the agent does not know to be read-only
/// (`PlanStep.isKnownReading`) require the owner and are recorded on the host.
package struct QueryRequest: Codable, Sendable, Hashable {
  package var plan: HostPlan
  package var fence: Fence?
  /// Values by name, base64. They stay in memory.
  package var secrets: [String: String]

  package init(plan: HostPlan, fence: Fence? = nil, secrets: [String: String] = [:]) {
    (self.plan, self.fence, self.secrets) = (plan, fence, secrets)
  }
}

/// A new step or output line of a running plan.
package struct ProgressNote: Codable, Sendable, Hashable {
  package var key: String
  /// 1-based.
  package var step: Int
  package var stepCount: Int
  package var stepTitle: String
  /// The newest output line; empty if the step has none yet.
  package var line: String
  /// The line's 1-based number in the plan's log; 0 without a line.
  package var lineNumber: Int

  package init(key: String, step: Int, stepCount: Int, stepTitle: String, line: String, lineNumber: Int) {
    self.key = key
    self.step = step
    self.stepCount = stepCount
    self.stepTitle = stepTitle
    self.line = line
    self.lineNumber = lineNumber
  }
}

/// The log of a unit (its journal) or of a file below /var/log (its end).
package struct LogsRequest: Codable, Sendable, Hashable {
  /// With `AgentCapability.containerLogs` also the container of a static pod, which takes precedence over a unit of its name.
  package var unit: String?
  package var path: String?
  /// In journalctl's format: `2026-01-31 09:30:00`, `-1h`.
  package var since: String?
  /// At most 5000.
  package var lines: Int
  /// The cursor of an earlier reply, to get only newer lines, at most the newest `lines`.
  package var after: String?

  package init(
    unit: String? = nil, path: String? = nil, since: String? = nil, lines: Int = 200, after: String? = nil
  ) {
    (self.unit, self.path, self.since, self.lines, self.after) = (unit, path, since, lines, after)
  }
}

package struct TaskLogRequest: Codable, Sendable, Hashable {
  package var key: String
  /// The first line to return, from 1.
  package var fromLine: Int
  /// At most 5000.
  package var lines: Int

  package init(key: String, fromLine: Int = 1, lines: Int = 1000) {
    (self.key, self.fromLine, self.lines) = (key, fromLine, lines)
  }
}

package struct LinesReply: Codable, Sendable, Hashable {
  /// The number of the first line, from 1; 0 if lines have no numbers.
  package var firstLine: Int
  package var lines: [String]
  /// The current end of the log, for the next `LogsRequest.after`; nil if unknown.
  package var cursor: String?

  package init(firstLine: Int = 0, lines: [String], cursor: String? = nil) {
    (self.firstLine, self.lines, self.cursor) = (firstLine, lines, cursor)
  }
}

package struct UnitsReply: Codable, Sendable, Hashable {
  package struct Unit: Codable, Sendable, Hashable {
    /// The argument for `logs`: a unit name, or the path of a container's log.
    package var name: String
    /// For people.
    package var title: String
    /// systemd's ActiveState (`active`, `inactive`, `failed`, ...); `container` for a container's log.
    package var state: String
    /// systemd's SubState, for example `running`.
    package var detail: String
    /// When it entered that state, in milliseconds since 1970; nil if unknown.
    package var sinceMilliseconds: Int64?

    package init(name: String, title: String, state: String, detail: String = "", sinceMilliseconds: Int64? = nil) {
      self.name = name
      self.title = title
      self.state = state
      self.detail = detail
      self.sinceMilliseconds = sinceMilliseconds
    }
  }

  package var units: [Unit]

  package init(units: [Unit]) { self.units = units }
}

package struct ContentHasRequest: Codable, Sendable, Hashable {
  /// Lower-case hexadecimal SHA-256.
  package var digests: [String]

  package init(digests: [String]) { self.digests = digests }
}

package struct ContentHasReply: Codable, Sendable, Hashable {
  /// The incomplete files: digest and number of bytes present.
  package var missing: [String: Int64]
  /// The free space for uploads on the host, in bytes.
  package var freeBytes: Int64

  package init(missing: [String: Int64], freeBytes: Int64) { (self.missing, self.freeBytes) = (missing, freeBytes) }
}

/// Deletes all files of the content store that are not listed. Refused while a plan is running, because it may need
/// them.
package struct ContentPruneRequest: Codable, Sendable, Hashable {
  package var keep: [String]
  package var fence: Fence

  package init(keep: [String], fence: Fence) { (self.keep, self.fence) = (keep, fence) }
}

package struct ContentPruneReply: Codable, Sendable, Hashable {
  package var removed: Int
  package var freedBytes: Int64

  package init(removed: Int, freedBytes: Int64) { (self.removed, self.freedBytes) = (removed, freedBytes) }
}

/// Makes a site the owner. Replacing another owner requires `force` and a higher epoch. While a plan of the former
/// owner is running, the reply is `PlanRunning`, but the former owner is refused from then on.
package struct AdoptRequest: Codable, Sendable, Hashable {
  package var fence: Fence
  /// Replace another owner.
  package var force: Bool
  /// The site's name and the user, shown to the former owner. Older agents ignore them.
  package var name: String?
  package var by: String?

  package init(fence: Fence, force: Bool = false, name: String? = nil, by: String? = nil) {
    (self.fence, self.force, self.name, self.by) = (fence, force, name, by)
  }
}

/// The owner of a host, for people.
package struct OwnerNote: Codable, Sendable, Hashable {
  package var name: String
  package var by: String
  /// When it became the owner, in milliseconds since 1970 on the host's clock.
  package var sinceMilliseconds: Int64

  package init(name: String, by: String, sinceMilliseconds: Int64) {
    (self.name, self.by, self.sinceMilliseconds) = (name, by, sinceMilliseconds)
  }
}

package struct AdoptReply: Codable, Sendable, Hashable {
  package var previous: Fence?

  package init(previous: Fence?) { self.previous = previous }
}

/// The host's inventory and owner. `EaselHosts` converts it to the model's inventory.
package struct InventoryReply: Codable, Sendable, Hashable {
  /// The contents of /etc/easel/member.json on a cluster member.
  package struct Member: Codable, Sendable, Hashable {
    /// The cluster's uid.
    package var cluster: String
    package var name: String
    package var node: String

    package init(cluster: String, name: String, node: String) {
      (self.cluster, self.name, self.node) = (cluster, name, node)
    }

    package init(from decoder: any Decoder) throws {
      let container = try decoder.container(keyedBy: CodingKeys.self)
      cluster = try container.decode(String.self, forKey: .cluster)
      name = try container.decodeIfPresent(String.self, forKey: .name) ?? ""
      node = try container.decodeIfPresent(String.self, forKey: .node) ?? ""
    }
  }

  package var hostname = ""
  package var architecture = ""
  package var operatingSystem = ""
  package var kernel = ""
  package var cpuCount = 0
  package var memoryBytes: Int64 = 0
  /// `v1`, `hybrid` or `v2`.
  package var cgroupMode = ""
  package var canSetOOMScore = false
  package var swapBytes: Int64 = 0
  package var hasKernelModules = false
  package var machineID = ""
  package var productUUID = ""
  package var bootID = ""
  package var disks: [Inventory.Disk] = []
  package var interfaces: [Inventory.Interface] = []
  /// Milliseconds since 1970 on the host's clock.
  package var clockMilliseconds: Int64 = 0
  package var member: Member?
  /// An `InstallLayout`; nil from agents of Easel 0.1.
  package var installPrefix: String?
  /// The status file of a box; nil on other hosts.
  package var appliance: String?
  /// Names of `HostRequirement`; nil from a member, and from agents up to Easel 0.2.
  package var missing: [String]?
  package var packageManager: String?
  package var securityModule: String?
  /// Names of `HostTrait`; nil for none.
  package var traits: [String]?
  package var rebootRequired: Bool?
  package var leasedAddresses: [String]?

  package init() {}
}
