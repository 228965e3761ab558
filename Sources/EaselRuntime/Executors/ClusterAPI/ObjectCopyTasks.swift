import EaselClusterAPI
import EaselEngine
import EaselKube
import EaselManagement
import EaselModel
import EaselPlans

extension SiteTask {
  static let saveObjects = background(.saveObjects) { cluster, run in
    try await cluster.saveObjects(in: run.store)
    return NoResult()
  }

  static let reclaimMachines = controller(.reclaimMachines) { cluster, run, _ in
    let home = try await ManagementCluster(cluster.management(), name: "the management cluster")
    let objects = ManagedCluster(cluster.cluster.name, in: cluster.namespace, on: home.client)
    let isMissing = try await objects.object().map { $0.spec.paused == true } ?? true
    // Others may use the management cluster too. An interrupted attempt is paused, and may lack the authority.
    guard try await objects.authority().map({ $0.text == cluster.authority?.text }) ?? isMissing else {
      throw EaselError(
        .conflict, .nameTaken, "the management cluster has another cluster named \(cluster.cluster.name)",
        advice: "retry when that one has left it")
    }
    if isMissing {
      do {
        // A cluster that still works knows its machines best, and would replace them.
        try await cluster.saveObjects(in: run.store)
        try await cluster.objects().setPaused(true)
      } catch let error as EaselError { run.log("using the site's last copy of the objects: \(error.message)") }
      var copy = try cluster.savedObjects(in: run.store)
      for (id, deployment) in try await cluster.deployments(of: copy) where deployment != copy.deployments[id] {
        run.log("\(id) is left alone: it has been deployed again since")
        copy.remove(providerID: id)
      }
      try await objects.update(cluster.companions())
      try await copy.create(on: home)
    }
    try await objects.deleteMachines(within: run.task.spec.timeLimitSeconds) { run.show($0) }
  }
}

/// The copy is one of the cluster's secrets, so it is in the site's backups and is deleted with the cluster.
extension ControllerCluster {
  private var copyName: String { ObjectReference(cluster).secret("objects") }

  fileprivate func saveObjects(in store: any SiteStore) async throws {
    var copy = try await ObjectCopy(of: cluster.name, in: namespace, on: ManagementCluster(own(), name: cluster.name))
    copy.deployments = try await deployments(of: copy)
    let text = Secret(String(decoding: try JSONWriter.encode(copy), as: UTF8.self))
    try store.write(epoch: nil) { writer in
      if try writer.record(.cluster, uid: cluster.uid) != nil { try writer.setSecret(copyName, text, expiresAt: nil) }
    }
  }

  fileprivate func savedObjects(in store: any SiteStore) throws -> ObjectCopy {
    guard let text = try store.read({ try $0.secret(copyName) })?.text else {
      throw EaselError(.notFound, .noObjects, "the site has no copy of the Cluster API objects of \(cluster.name)")
    }
    return try Array(text.utf8).withUnsafeBytes { try JSONReader(texts: 64).decode(ObjectCopy.self, from: $0) }
  }

  fileprivate func deployments(of copy: ObjectCopy) async throws -> [String: String] {
    try await ask { blueprint, api in
      try copy.providerIDs.reduce(into: [:]) {
        $0[$1] = try blueprint.environment.machineQueries.deployment(of: $1, api)
      }
    }
  }
}
