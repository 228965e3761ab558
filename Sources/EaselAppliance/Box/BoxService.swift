import EaselModel

/// The box on which this program runs. All methods block.
package protocol BoxService: Sendable {
  func status() -> BoxStatus
  /// - Parameter user: who has logged in; nil before that.
  /// - Returns: a sentence about the result; empty if there is nothing to say.
  func perform(_ action: BoxAction, as user: String?, progress: @escaping @Sendable (String) -> Void) throws -> String
}

package enum BoxAction: Sendable, Hashable {
  case logIn(name: String, password: String)
  /// The user's own.
  case setPassword(String)
  /// A password of nil stays as it is.
  case putUser(BoxUser, password: String?)
  case removeUser(String)
  /// With the time to set the clock to, if any.
  case configure(BoxSettings, time: Timestamp?)
  /// With the name of a `KeyboardLayout`.
  case setKeyboard(String)
  /// Its result lists the disks that can become data disks, for `LocalBoxService.disks(in:)`.
  case findDisks
  /// Erases and encrypts the disk with that path or stable name, and mounts it at each boot.
  case addDataDisk(disk: String, mount: String)
  /// Erases it too.
  case removeDataDisk(mount: String)
  /// Replaces the box's own file in /etc with the one of its image.
  case useImageFile(String)
  /// Keeps the box's own file, and reports it again only when an image changes it again.
  case keepOwnFile(String)
  case startSite
  case join(code: String)
  /// Adds the content on all sticks to the box's site.
  case addSticks
  case joinFleet(FleetEntry)
  /// Takes the order and its content from a stick, and leaves the report there. Orders are signed, so an operator may do it.
  case syncFleet
  /// Its result is a line for each site backup on the sticks.
  case findBackups
  /// Makes this box the site, in the place of one that is lost.
  case restoreSite(file: String, passphrase: String)
  /// The same without a backup, on a control plane.
  case adoptCluster
  /// Dials the site of this code from now on, and stays a member.
  case followSite(code: String)
  /// Its result is a `[NetworkCheck]` in JSON.
  case checkNetwork
  case showRecoveryKey
  case reboot, powerOff, factoryReset
  /// In the installer: erases the disk with that path or stable name, installs, and reboots.
  case install(disk: String)
  /// In the installer: someone is at the console, so it does not leave for the installed system.
  case stay
  case bootInstalled(disk: String)
  /// In the installer: removes an installation, so that another disk can have one.
  case erase(disk: String)

  /// The least role; nil if it needs no login. A box without a password, and so the installer, asks for none.
  package var role: UserRole? {
    switch self {
    case .logIn, .stay: nil
    case .setPassword, .checkNetwork: .viewer
    case .reboot, .syncFleet: .operator
    case .putUser, .removeUser, .configure, .startSite, .join, .joinFleet, .addSticks, .findBackups, .restoreSite,
      .adoptCluster,
      .followSite, .showRecoveryKey, .powerOff, .factoryReset,
      .setKeyboard, .findDisks, .addDataDisk, .removeDataDisk, .useImageFile, .keepOwnFile, .install, .bootInstalled,
      .erase:
      .administrator
    }
  }
}

package struct BoxStatus: Sendable, Hashable {
  package enum Role: Sendable, Hashable {
    case none
    case site([SiteLine])
    case member(message: String, isProblem: Bool)
  }

  package struct Disk: Sendable, Hashable {
    package enum Contents: String, Sendable { case empty, used, installed }

    /// Two slots, the ESP, and 8 GiB of data.
    package static let minimumBytes: Int64 = 18 << 30

    package var path: String
    package var bytes: Int64
    package var contents: Contents
    package var model: String
    /// Empty if the disk has none.
    package var serial: String
    /// Its links in /dev/disk/by-id and /dev/disk/by-path. Unlike `path`, they do not depend on the order of detection.
    package var stableNames: [String]
    /// Such as `nvme`, `sata` or `usb`.
    package var bus = ""
    /// In the installer: a driver that the disk needs and the initrd lacks, so that it could not boot.
    package var missingDriver: String?

    package init(
      path: String, bytes: Int64, contents: Contents, model: String, serial: String = "", stableNames: [String] = []
    ) {
      (self.path, self.bytes, self.contents, self.model) = (path, bytes, contents, model)
      (self.serial, self.stableNames) = (serial, stableNames)
    }

    package var isLargeEnough: Bool { bytes >= Self.minimumBytes }

    /// The first stable name that no other disk claims.
    package func uniqueName(among disks: [Disk]) -> String? {
      stableNames.first { name in !disks.contains { $0.path != path && $0.stableNames.contains(name) } }
    }
  }

  /// A disk besides the system's, which is encrypted and mounted at each boot.
  package struct DataDisk: Sendable, Hashable {
    package static let minimumBytes: Int64 = 1 << 30

    package var mount: String
    /// Empty if the disk has none.
    package var serial: String
    package var isMounted: Bool

    package init(mount: String, serial: String, isMounted: Bool) {
      (self.mount, self.serial, self.isMounted) = (mount, serial, isMounted)
    }

    /// One level of folders keeps the disks from hiding each other, or the box's own state.
    package static func mountProblem(_ path: String, taken: [String]) -> String? {
      guard path.hasPrefix("/var/lib/") || path.hasPrefix("/var/mnt/"), case let name = String(path.dropFirst(9)),
        Syntax.labelProblem(name) == nil
      else { return "\"\(path)\" is not /var/mnt/NAME or /var/lib/NAME, with lower-case letters, digits and \"-\"" }
      if path.hasPrefix("/var/lib/easel") { return "\(path) is reserved for the box" }
      return taken.contains(path) ? "\(path) already has a data disk" : nil
    }
  }

  /// What became of the TPM's key after this boot needed the recovery key.
  package enum Recovery: String, Sendable { case sealed, unsealed }

  package var hostname = ""
  /// In the installer, what the box would have.
  package var system: ApplianceStatus?
  package var addresses: [String] = []
  package var interfaces: [String] = []
  /// The address of the box's node or site, if it no longer has it.
  package var lostAddress: String?
  package var now = Timestamp.zero
  package var isClockUnset = false
  package var settings = BoxSettings()
  /// The settings that keep the leased address as a static one; nil without a lease.
  package var leasedSettings: BoxSettings?
  /// The name of its layout.
  package var keyboard = "us"
  package var dataDisks: [DataDisk] = []
  package var role = Role.none
  package var isInFleet = false
  package var hasPassword = false
  package var users = [BoxUser.first]
  package var hasShell = false
  package var isControlPlane = false
  /// Nil unless this boot needed the recovery key.
  package var recovery: Recovery?
  /// Why the newest image that the box has fallen back from failed.
  package var fallbackReason: String?
  /// What runs without a person, such as the answers of box.yaml; changes wait for it.
  package var activity: String?
  /// Why that has failed.
  package var failure: String?
  /// Nil unless this is the installer.
  package var disks: [Disk]?

  package init() {}

  /// systemd advances a clock that is behind the image's build or the last shutdown, and leaves the hardware clock as it is. So the two
  /// differ until a person or a time server sets them. A day allows for a hardware clock in local time.
  ///
  /// - Parameter hardwareClock: seconds since 1970; nil without one.
  package static func isClockUnset(now: Timestamp, hardwareClock: Int64?, isSynchronized: Bool) -> Bool {
    !isSynchronized && hardwareClock.map { now.milliseconds / 1000 - $0 > 86_400 } ?? false
  }
}
