import EaselEngine
import EaselModel
import EaselSimulation

/// Works by hand on the hosts of a simulated site, and notices when any of that work is lost.
struct Administrator {
  private struct Work: Hashable {
    let machine: UID
    let host: UID
    let kind: HandEdit.Kind
  }

  let unattended: UnattendedSite
  var random: RandomSource
  private var work: Set<Work> = []
  private var login: (host: UID, since: Timestamp)?
  private var site: SimulatedSite { unattended.site }

  init(_ unattended: UnattendedSite, seed: UInt64) {
    self.unattended = unattended
    random = RandomSource(seed: seed, for: "administrator")
  }

  /// Each piece of work comes with something that the automation would repair on the same host.
  mutating func begin() throws {
    let machines = try unattended.scene.machines().sorted { $0.name < $1.name }
    let planes = machines.filter(\.isControlPlane)
    let one = planes[random.below(planes.count)]
    guard let host = one.host?.uid else { return }
    // A box gets its version from its image.
    switch random.below(try unattended.scene.cluster().spec.image == nil ? 5 : 4) {
    case 0: edit(.runtimeSetting, on: machines)
    case 1: edit(.encryptionKey, on: planes)
    case 2: edit(.dataDirectory, on: [one])
    case 3:
      site.world.setLogin(true, on: host)
      login = (host, site.now)
    default:
      edit(.componentVersion, on: planes)
      edit(.kubeletVersion, on: machines)
    }
    site.world.setDefect(random.chance() < 0.5 ? .fileMissing : .kubeletStopped, on: host)
  }

  /// Logs out, and mounts moved data at its usual place.
  mutating func finish() throws {
    try check()
    if let login { site.world.setLogin(false, on: login.host) }
    login = nil
    for moved in work.filter({ $0.kind == .dataDirectory }) {
      site.world.undoByHand(moved.kind, on: moved.host)
      work.remove(moved)
    }
    try acceptChanges()
  }

  /// A mismatch on any member keeps the site from following new addresses, so the administrator gives them.
  func acceptChanges() throws {
    for _ in 0..<12 where site.world.hosts.values.contains(where: { $0.edits?.contains { !$0.isAccepted } == true }) {
      var specs: [String: Host.Spec] = [:]
      for var host in try site.snapshot().hosts where site.world.hosts[host.uid]?.alive == true {
        guard let address = site.world.hosts[host.uid]?.newLease else { continue }
        host.spec.address = address
        specs[host.name] = host.spec
      }
      _ = try? site.submit(.changeAddresses(specs))
      try unattended.run(seconds: 1000)
      _ = try? site.submit(.run(.acceptChanges, cluster: "edge"))
      try unattended.run(seconds: 200)
    }
  }

  mutating func check() throws {
    // The work on a dead host leaves with its machine.
    let machines = try unattended.scene.machines()
    work = work.filter { work in machines.contains { $0.uid == work.machine && $0.status.phase != .deleting } }
    for work in work where site.world.hosts[work.host]?.edits?.contains(where: { $0.kind == work.kind }) != true {
      site.violate("the administrator's \(work.kind) on \(work.host) is lost")
    }
    guard let login else { return }
    for task in try site.store.read({ try $0.objects(DurableTask.self) })
    where task.spec.target.host?.uid == login.host && task.metadata.createdAt > login.since
      && ["restore-host", "restart-services"].contains(task.spec.verb.rawValue)
    {
      site.violate("\(task.spec.verb) ran on \(login.host) while the administrator was logged in")
    }
  }

  private mutating func edit(_ kind: HandEdit.Kind, on machines: [Machine]) {
    site.note("BY HAND \(kind) on \(machines.map(\.name))")
    for machine in machines {
      guard let host = machine.host?.uid else { continue }
      site.world.editByHand(kind, on: host)
      work.insert(Work(machine: machine.uid, host: host, kind: kind))
    }
  }
}
