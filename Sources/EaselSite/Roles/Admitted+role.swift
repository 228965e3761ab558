import EaselEngine
import EaselModel
import EaselSiteAPI

extension Admitted {
  /// Gives a new operation the role that its intent needed. Once it is accepted, its version counts as stored.
  mutating func recordRole(of intent: Intent, in site: SiteSnapshot) {
    let role = intent.role(in: site, stored: writes.of(Cluster.self).map(\.spec.kubernetesVersion))
    writes = writes.map { record in
      guard var operation = record.as(Operation.self), role > operation.role,
        site.operations.first(operation.uid) == nil
      else { return record }
      operation.spec.role = role
      return Record(operation)
    }
  }

  /// The open operations that it changes or ends, each as the intent whose role that needs.
  func takenOver(in site: SiteSnapshot) -> [Intent] {
    writes.of(Operation.self).filter { new in site.operations.first(new.uid).map { $0.object != new.object } == true }
      .map { .abort(operation: $0.name) }
  }
}
