import EaselAppliance
import EaselModel
import EaselTerminal
import Synchronization
import Testing

@testable import EaselConsole

/// A box in memory.
final class FakeBox: BoxService {
  let state = Mutex((status: BoxStatus(), password: "", actions: [BoxAction]()))

  init(_ change: (inout BoxStatus) -> Void = { _ in }) {
    state.withLock {
      ($0.status.hostname, $0.status.system, $0.status.interfaces) = (
        "box-1", ApplianceStatus(OSImage.demos[0]), ["enp1s0"]
      )
      change(&$0.status)
    }
  }

  var actions: [BoxAction] { state.withLock { $0.actions } }

  func status() -> BoxStatus { state.withLock { $0.status } }

  func perform(_ action: BoxAction, as user: String?, progress: @escaping @Sendable (String) -> Void) throws -> String {
    try state.withLock { box in
      switch action {
      case .logIn(_, let password) where password != box.password:
        throw EaselError(.refused, reported: "WrongPassword", "the password is wrong")
      case .logIn, .stay: return ""
      case .showRecoveryKey: return "recovery-key"
      case .findBackups: return "/run/media/sda1/new.backup\n/run/media/sda1/old.backup"
      case .findDisks: return "/dev/sdb\t2000398934016\tused\tHDD\tWD-1\t/dev/disk/by-id/ata-b\tsata"
      case .checkNetwork:
        return #"[{"subject": "gateway", "verdict": "failed", "message": "192.0.2.1 does not respond"}]"#
      case .setPassword(let password): (box.password, box.status.hasPassword) = (password, true)
      case .setKeyboard(let name): box.status.keyboard = name
      case .configure(let settings, _): box.status.settings = settings
      case .addDataDisk(_, let mount): box.status.dataDisks = [.init(mount: mount, serial: "WD-1", isMounted: true)]
      case .startSite: box.status.role = .site([])
      case .putUser(let user, _): box.status.users = box.status.users.filter { $0.name != user.name } + [user]
      case .removeUser(let name): box.status.users.removeAll { $0.name == name }
      default: break
      }
      box.actions.append(action)
      return ""
    }
  }
}

struct BoxTests {
  func open(_ box: FakeBox) async -> ScriptedUser<BoxApp> {
    let mailbox = Mailbox<BoxApp.Message>()
    let app = BoxApp(service: box, siteConsole: ["site"], remoteUser: nil, blocking: { $0() }) { mailbox.post($0) }
    let user = ScriptedUser(app, mailbox: mailbox)
    await user.settle()
    return user
  }

  /// Types each text, followed by Enter.
  func answer(_ user: ScriptedUser<BoxApp>, _ texts: String...) async {
    for text in texts {
      user.type(text)
      user.press(.enter)
      await user.settle()
    }
  }

  @Test func `the first boot asks for password and network, then starts a site`() async {
    let box = FakeBox()
    let user = await open(box)
    await answer(user, "", "long enough", "long enough")
    #expect(user.screen.contains("recovery-key"))
    await answer(user, "", "shop-1", "", "192.0.2.10", "", "", "", "", "2030-01-31 14:05", "")
    #expect(user.screen.contains("prefix length") && box.actions.count == 1)
    await answer(user, "/24", "", "", "", "", "", "")
    var settings = BoxSettings()
    (settings.hostname, settings.address) = ("shop-1", "192.0.2.10/24")
    #expect(box.actions.last == .configure(settings, time: Timestamp("2030-01-31T14:05:00Z")))
    #expect(
      user.screen.contains("Start a site here") && user.screen.contains("Join a site") && !user.screen.contains("shell")
    )
    await answer(user, "")
    #expect(box.actions.last == .startSite && user.programs == [["site", "admin"]])
  }

  @Test func `without a login no key changes anything, and a login ends when it is idle`() async {
    let box = FakeBox {
      ($0.hasPassword, $0.hasShell, $0.role) = (true, true, .site([SiteLine(text: "shop: Running")]))
      $0.system?.secureBoot = false
      $0.system?.encrypted = false
    }
    box.state.withLock { $0.password = "long enough" }
    let user = await open(box)
    for text in ["shop: Running", "does not verify", "no TPM"] { #expect(user.screen.contains(text)) }
    for key in "sujtCnLNdfKpk!bPZl" {
      await answer(user, "\(key)", "\(key)")
      user.press(.escape)
    }
    #expect(box.actions.isEmpty && user.programs.isEmpty)
    await answer(user, "", "long enough")
    #expect(user.screen.contains("Factory reset"))
    user.advance(by: .seconds(BoxApp.idleSeconds + 1))
    await answer(user, "")
    #expect(user.screen.contains("Log in"))
  }

  @Test func `an administrator adds a user with a key, whose menu offers only what the role allows`() async {
    let box = FakeBox { ($0.hasPassword, $0.hasShell, $0.role) = (true, true, .site([])) }
    box.state.withLock { $0.password = "long enough" }
    let user = await open(box)
    await answer(user, "", "long enough")
    user.type("Un")
    await answer(user, "Anna", "", "long enough", "long enough")
    #expect(user.screen.contains("lower-case") && box.actions.isEmpty)
    user.press(.control("u"))
    await answer(user, "anna", "2", "", "")
    #expect(box.actions == [.putUser(BoxUser(name: "anna", role: .operator), password: "long enough")])
    let key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl anna@laptop"
    await answer(user, "k" + key)
    #expect(box.status().users.last?.keys == [key] && user.screen.contains("anna@laptop"))

    user.advance(by: .seconds(BoxApp.idleSeconds + 1))
    await answer(user, "", "anna", "long enough")
    #expect(user.screen.contains("anna (operator)") && user.screen.contains("needs an administrator"))
    for key in "unNdKUk!PZ" { user.press(.character(key)) }
    await user.settle()
    #expect(box.actions.count == 2 && user.programs.isEmpty && user.screen.contains("Log out"))
    user.type("b")
    #expect(user.screen.contains("Reboot box-1?"))

    box.state.withLock { _ = $0.status.users.removeLast() }
    user.advance(by: .seconds(6))
    await user.settle()
    #expect(user.screen.contains("log in") && !user.screen.contains("Reboot"))
  }

  @Test(arguments: [false, true])
  func `a member checks its network, and takes over from a backup or, as a control plane, by adoption`(
    isControlPlane: Bool
  ) async {
    let box = FakeBox {
      ($0.hasPassword, $0.isControlPlane, $0.role) = (
        true, isControlPlane, .member(message: "no response", isProblem: true)
      )
    }
    box.state.withLock { $0.password = "long enough" }
    let user = await open(box)
    await answer(user, "", "long enough")
    user.type("C")
    await user.settle()
    #expect(user.screen.contains("FAILED") && user.screen.contains("192.0.2.1 does not respond"))
    await answer(user, "", "")
    user.type("ts")
    await user.settle()
    await answer(user, "2", "secret", "", "")
    #expect(box.actions == [.restoreSite(file: "/run/media/sda1/old.backup", passphrase: "secret")])
    user.type("ta")
    #expect(user.screen.contains(isControlPlane ? "Adopt this box's cluster?" : "only on a control plane"))
    guard isControlPlane else { return }
    user.press(.tab)
    await answer(user, "")
    #expect(box.actions.last == .adoptCluster)
  }

  @Test func `the installer erases a disk only after a typed word`() async {
    let box = FakeBox { $0.disks = [BoxStatus.Disk(path: "/dev/sda", bytes: 64 << 30, contents: .used, model: "SSD")] }
    let user = await open(box)
    await answer(user, "", "")
    #expect(!user.screen.contains("Erase"))
    await answer(user, "")
    user.press(.up)
    await answer(user, "")
    #expect(user.screen.contains("Erase /dev/sda"))
    await answer(user, "", "")
    #expect(box.actions.isEmpty)
    await answer(user, "")
    user.press(.up)
    await answer(user, "", "erase", "")
    #expect(box.actions == [.install(disk: "/dev/sda")])
  }

  @Test func `the installer shows serial numbers, selects the empty disk, and erases it by its stable name`() async {
    let disks = [BoxStatus.Disk.Contents.used, .empty].enumerated().map { index, contents in
      BoxStatus.Disk(
        path: "/dev/nvme\(index)n1", bytes: 931 << 30, contents: contents, model: "Samsung SSD 970 EVO Plus 1TB",
        serial: "S4EWNX0R12345678901\(index)",
        stableNames: ["/dev/disk/by-id/nvme-0", "/dev/disk/by-path/pci-\(index)"])
    }
    let box = FakeBox { $0.disks = disks }
    let user = await open(box)
    for _ in ["status", "menu"] {
      #expect(disks.allSatisfy { user.screen.contains($0.serial) })
      await answer(user, "")
    }
    #expect(user.screen.contains(disks[1].serial) && user.screen.contains("/dev/disk/by-path/pci-1"))
    await answer(user, "erase", "")
    #expect(box.actions == [.install(disk: "/dev/disk/by-path/pci-1")])
  }

  @Test func `the installer refuses a disk that could not boot, and erases another installation`() async {
    var disks = [BoxStatus.Disk.Contents.installed, .empty].enumerated().map {
      BoxStatus.Disk(path: "/dev/sd\($0)", bytes: 64 << 30, contents: $1, model: "SSD")
    }
    (disks[1].bus, disks[1].missingDriver) = ("sas", "mpi3mr")
    let box = FakeBox { $0.disks = disks }
    let user = await open(box)
    await answer(user, "")
    #expect(user.screen.contains("(64 GiB sas, empty)  cannot boot: needs mpi3mr"))
    for _ in 0..<2 { user.press(.down) }
    await answer(user, "")
    #expect(user.screen.contains("Choose a disk"))
    user.press(.down)
    await answer(user, "", "erase", "")
    #expect(box.actions == [.erase(disk: "/dev/sd0")])
  }

  @Test func `the keyboard layout is chosen before the first password`() async {
    let box = FakeBox()
    let user = await open(box)
    user.type("K")
    user.press(.down)
    await answer(user, "", "")
    #expect(box.actions == [.setKeyboard("gb")] && user.screen.contains("the keyboard layout is gb"))
  }

  /// With the menu open.
  private func logIn(_ box: FakeBox) async -> ScriptedUser<BoxApp> {
    box.state.withLock { ($0.status.hasPassword, $0.password) = (true, "long enough") }
    let user = await open(box)
    await answer(user, "", "long enough")
    return user
  }

  @Test func `a data disk is formatted and removed only after a typed word`() async {
    let box = FakeBox()
    let user = await logIn(box)
    user.type("d")
    await user.settle()
    #expect(user.screen.contains("Format /dev/sdb (1.8 TiB sata, has data, S/N WD-1, HDD)"))
    await answer(user, "", "/var/lib/longhorn", "")
    #expect(box.actions.isEmpty)
    await answer(user, "erase")
    #expect(box.actions == [.addDataDisk(disk: "/dev/disk/by-id/ata-b", mount: "/var/lib/longhorn")])
    await answer(user, "")
    user.type("d")
    await user.settle()
    user.press(.down)
    await answer(user, "", "erase", "")
    #expect(box.actions.last == .removeDataDisk(mount: "/var/lib/longhorn"))
  }

  @Test func `the lease and the bond have forms that keep each other's values`() async {
    var settings = BoxSettings()
    (settings.hostname, settings.interface, settings.address) = ("box-1", "eno1", "192.0.2.5/24")
    let box = FakeBox { $0.leasedSettings = settings }
    let user = await logIn(box)
    await answer(user, "L", "", "", "", "", "", "", "", "")
    #expect(box.status().settings == settings)
    await answer(user, "", "Neno1 eno2", "", "eno3", "", "10.0.0.0/8 via 192.0.2.1")
    (settings.interface, settings.bond, settings.bondMode) = (nil, ["eno1", "eno2"], "active-backup")
    (settings.secondInterface, settings.routes) = ("eno3", ["10.0.0.0/8 via 192.0.2.1"])
    #expect(box.status().settings == settings)
    await answer(user, "", "n", "", "", "", "20", "", "", "", "")
    settings.vlan = 20
    #expect(box.status().settings == settings)
  }

  @Test func `the status names what needs a person, and the menu resolves a hidden file`() async {
    let box = FakeBox {
      ($0.isClockUnset, $0.addresses, $0.lostAddress) = (true, ["192.0.2.6"], "192.0.2.5")
      $0.dataDisks = [BoxStatus.DataDisk(mount: "/var/mnt/data", serial: "WD-1", isMounted: false)]
      $0.system?.hiddenFiles = ["/etc/shop.conf"]
    }
    let screen = await open(box).screen
    for text in ["not set", "knows it as 192.0.2.5", "/var/mnt/data (S/N WD-1): connect it", "/etc/shop.conf"] {
      #expect(screen.contains(text))
    }
    let user = await logIn(box)
    await answer(user, "f")
    user.press(.down)
    await answer(user, "")
    user.press(.tab)
    await answer(user, "")
    #expect(box.actions == [.keepOwnFile("/etc/shop.conf"), .useImageFile("/etc/shop.conf")])
  }

  @Test func `the site's overview names a box's problems`() throws {
    var site = try PlaySite(hosts: 1).snapshot()
    var host = try #require(site.hosts.first(named: "sim-1"))
    host.status.inventory?.appliance = ApplianceStatus(OSImage.demos[0])
    host.status.inventory?.appliance?.missingDisks = ["/var/mnt/data"]
    site.hosts.put(host)
    #expect(Attention.list(site).map(\.text) == ["sim-1: the data disk of /var/mnt/data is missing"])
  }

  @Test(arguments: [nil, BoxStatus.Recovery.sealed, .unsealed])
  func `the status says that a boot needed the recovery key`(recovery: BoxStatus.Recovery?) async {
    let user = await open(FakeBox { $0.recovery = recovery })
    #expect(user.screen.contains("needed the recovery key") == (recovery != nil))
    #expect(user.screen.contains("the next may too") == (recovery == .unsealed))
  }

  @Test func `on a site with other hosts too, the first chosen host decides for boxes`() throws {
    var site = try PlaySite(hosts: 2).snapshot()
    var box = try #require(site.hosts.first(named: "sim-1"))
    let other = try #require(site.hosts.first(named: "sim-2"))
    box.status.inventory?.appliance = ApplianceStatus(OSImage.demos[0])
    site.hosts.put(box)
    var draft = WizardDraft()
    #expect([box, other].map(draft.blocker(members: [], site)) == [nil, nil])
    draft.controlHosts = [box.name]
    #expect([box, other].map(draft.blocker(members: [], site)) == [nil, "not a box"])
    #expect(draft.spec(site).image == OSImage.demos[0].reference)
  }

  @Test func `the overview names a box that an aborted rollout has left behind`() throws {
    let play = PlaySite(hosts: 2)
    let spec = Cluster.Spec(
      profile: Cluster.ProfileReference(name: "kubeadm", version: "1.0.0"),
      kubernetesVersion: OSImage.demos[0].kubernetesVersion, controlPlane: Cluster.ControlPlane(replicas: 1),
      pools: [Cluster.Pool(name: "workers", replicas: 1)])
    _ = try play.elsewhere(.createCluster(name: "shop", spec: spec, labels: [:]))
    play.finish()
    play.wait(seconds: 40)
    var site = try play.snapshot()
    var cluster = try #require(site.clusters.first(named: "shop"))
    cluster.spec.image = OSImage.demos[0].reference
    site.clusters.put(cluster)
    for (name, image) in zip(["sim-1", "sim-2"], OSImage.demos) {
      var host = try #require(site.hosts.first(named: name))
      host.status.inventory?.appliance = ApplianceStatus(image)
      site.hosts.put(host)
    }
    #expect(Attention.list(site).map(\.text) == ["sim-1 runs demo-os@1, not demo-os@2"])
  }

  @Test func `a pending host is shown with its fingerprint, and accepted through a plan`() async {
    var invitation = Invitation(id: "5f2c91ab", key: "", expiresAt: .never, uses: 1)
    invitation.registrations = [Registration(name: "shop-2", address: "192.0.2.2", key: "k", fingerprint: "SHA256:abc")]
    let player = Player(PlaySite(hosts: 1)) { $0.fake.storedInvitations = [invitation] }
    await player.user.settle()
    await player.press(.c("3"), .c("J"), .c("c"))
    #expect(player.shows("192.0.2.1/K3QF") && player.shows("SHA256:abc"))
    await player.press(.enter)
    #expect(player.shows("Accept shop-2"))
  }

  @Test func `a site joins a fleet by a form, and syncs by one key`() async {
    let box = FakeBox { ($0.hasPassword, $0.role) = (true, .site([])) }
    let user = await open(box)
    await answer(user, "", "", "F", "", "no id")
    #expect(user.screen.contains("not the id of a fleet"))
    user.press(.control("u"))
    box.state.withLock { $0.status.isInFleet = true }
    await answer(user, "", "", "")
    user.type("F")
    await user.settle()
    #expect(box.actions == [.joinFleet(FleetEntry(url: nil, name: "box-1", id: nil)), .syncFleet, .syncFleet])
  }
}
