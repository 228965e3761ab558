import EaselModel

/// As much of a site as its rules need to judge an order, so that headquarters can plan with them. It has no secret, no message of another
/// program and no file of a profile.
package struct SiteModel: Codable, Sendable {
  var snapshot: SiteSnapshot
  var ledger: OrderLedger

  package init(of site: SiteSnapshot, ledger: OrderLedger) {
    snapshot = SiteSnapshot(
      version: 0, site: site.site, now: site.now, lease: Lease(epoch: site.lease.epoch, holder: "", expiresAt: .zero),
      engineRuns: site.engineRuns)
    snapshot.site.status = Site.Status()
    self.ledger = ledger
    // Release 0.2.0 has kept the addresses of receivers there.
    self.ledger.ordered["site"] = nil
    for var cluster in site.clusters {
      cluster.status.conditions = Self.withoutMessages(cluster.status.conditions)
      cluster.status.observed = nil
      cluster.status.check = nil
      cluster.status.volumeRecord = nil
      cluster.status.agent?.definition = nil
      snapshot.clusters.put(cluster)
    }
    for var host in site.hosts.map(site.current) {
      host.status.conditions = Self.withoutMessages(host.status.conditions)
      snapshot.hosts.put(host)
    }
    for var machine in site.machines {
      machine.status.conditions = Self.withoutMessages(machine.status.conditions)
      snapshot.machines.put(machine)
    }
    for var profile in site.profiles {
      profile.spec.layers = profile.spec.layers.map { whole in
        var layer = Profile.Layer(name: whole.name, kind: whole.kind, version: whole.version)
        layer.machineImages = whole.machineImages
        layer.ports = whole.ports
        return layer
      }
      snapshot.profiles.put(profile)
    }
    for operation in site.operations where !operation.status.phase.isFinal {
      snapshot.operations.put(Self.withoutMessages(operation))
    }
    snapshot.objects[Account.self] = site.accounts
    snapshot.objects[Management.self] = site.managements
  }

  private static func withoutMessages(_ conditions: [Condition]) -> [Condition] {
    conditions.map { given in
      var condition = given
      condition.message = ""
      return condition
    }
  }

  private static func withoutMessages(_ given: Operation) -> Operation {
    var operation = given
    operation.status.message = ""
    operation.spec.repair = nil
    for step in operation.status.steps.indices {
      operation.status.steps[step].message = ""
      for item in operation.status.steps[step].items.indices { operation.status.steps[step].items[item].message = "" }
    }
    return operation
  }
}
