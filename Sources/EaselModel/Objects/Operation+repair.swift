extension Operation {
  /// What was decided when a repair was admitted. The plan shows it, so the engine does not decide it again.
  package struct Repair: Codable, Sendable, Hashable {
    /// What a repair does to a machine or to the cluster.
    package enum Fix: String, Codable, Sendable, Hashable, CaseIterable {
      case freeDisk = "free-disk"
      case restartServices = "restart-services"
      case defragment
      case rejoinEtcd = "rejoin-etcd"
      case routes
      case restartDNS = "restart-dns"
      case spreadDNS = "spread-dns"
      case restoreHost = "restore-host"
      case restoreObjects = "restore-objects"
      case markNode = "mark-node"
      case acceptChanges = "accept-changes"
      /// If any machine has it, a renewal leaves the others alone.
      case renewCertificates = "renew-certificates"
    }

    /// Machines that leave before others join, and the names of their nodes.
    package var retired: [ObjectReference] = []
    package var retiredNodes: [String] = []
    /// The hosts for new machines.
    package var hosts: [String] = []
    /// Whether etcd starts over as a new cluster, from a backup or from a member's data.
    package var rebuildsEtcd = false
    /// The highest revision of etcd that was observed.
    package var revision: Int64 = 0
    /// The names of machines, or that of the cluster, by the raw value of a fix.
    package var fixes: [String: [String]] = [:]
    /// The subjects of the defects that it must end, by the name of their machine or of the cluster; nil for none.
    package var items: [String: [String]]?
    /// The digests of those defects by `Defect.item`, where they have one. An item that has changed again is left alone.
    package var digests: [String: String]?
    /// The faults that it repairs, by their keys in the site's `faultsSince`.
    package var faults: [String]?
    /// The machines whose files are restored without a restart of all their services.
    package var keptRunning: [String]?
    /// The differences that it leaves as they are, as sentences for the plan.
    package var untouched: [String]?
    /// The differences that it accepts or undoes although data depends on them.
    package var mismatches: [ClusterObservation.Defect]?
    /// What cannot be undone, as sentences for the plan.
    package var consequences: [String] = []
    /// The names of machines with a failure that this repair does not address. It does not wait for them.
    package var stillFailing: [String]?

    /// The volumes that it puts on a host; nil for none.
    package var volumes: [VolumeTransfer]?

    package init() {}

    package subscript(fix: Fix) -> [String] {
      get { fixes[fix.rawValue] ?? [] }
      set { fixes[fix.rawValue] = newValue }
    }
  }
}

extension Operation {
  /// A volume, and the host that has it after a repair.
  package struct VolumeTransfer: Codable, Sendable, Hashable {
    package var claim: String
    /// The PersistentVolume.
    package var volume: String
    package var path: String
    package var host: String
    /// Where the data comes from: a `VolumeBackup`, or a machine that leaves. Without either, the host has it already.
    package var backup: String?
    package var machine: String?
    /// Other PersistentVolumes with that folder, whose containers must stop too.
    package var sharers: [String]?
    /// True if the host has the volume's present data, which stays in use if the backup's is not fetched.
    package var replacesPresent: Bool?

    package init(claim: String, volume: String, path: String, host: String) {
      self.claim = claim
      self.volume = volume
      self.path = path
      self.host = host
    }

    package var names: [String] { [volume] + (sharers ?? []) }
    package var bringsData: Bool { backup != nil || machine != nil }
  }
}
