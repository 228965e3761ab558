import EaselKube
import EaselModel

/// Whether an object does what it is there for, as far as the object itself tells.
enum Health: Hashable, Sendable {
  case healthy
  /// Not yet, or not any more; it can become healthy without a change.
  case waiting(String)
  /// It does not become healthy without a change.
  case failed(String)

  init(_ object: KubeObject) {
    if object.metadata.deletionTimestamp != .null {
      self = .waiting("is being deleted")
    } else if let seen = object.status.observedGeneration.int, seen < object.metadata.generation.int ?? 0 {
      self = .waiting("its controller has not seen the change yet")
    } else {
      self = Self.rules[object.kind.name]?(object) ?? Self.conditions(object)
    }
  }

  var reason: String? {
    switch self {
    case .healthy: nil
    case .waiting(let reason), .failed(let reason): reason
    }
  }

  private static let rules: [String: @Sendable (KubeObject) -> Health] = [
    "Deployment": deployment, "DaemonSet": daemonSet, "StatefulSet": statefulSet, "Job": job, "Pod": pod,
    "PersistentVolumeClaim": claim, "CustomResourceDefinition": definition,
    // Their conditions say something else than whether they work.
    "Namespace": { _ in .healthy }, "HorizontalPodAutoscaler": { _ in .healthy },
    "PodDisruptionBudget": { _ in .healthy },
  ]

  // MARK: Workloads

  private static func deployment(_ object: KubeObject) -> Health {
    if let late = object.condition("Progressing"), late.reason.string == "ProgressDeadlineExceeded" {
      return .failed("its rollout has exceeded its deadline")
    }
    let wanted = object.spec.replicas.int ?? 1
    return count(
      wanted, updated: object.status.updatedReplicas.int, available: object.status.availableReplicas.int,
      old: (object.status.replicas.int ?? 0) - (object.status.updatedReplicas.int ?? 0),
      isSeen: object.status.observedGeneration != .null)
  }

  private static func daemonSet(_ object: KubeObject) -> Health {
    let status = object.status
    let wanted = status.desiredNumberScheduled.int ?? 0
    let isManual = object.spec.updateStrategy.type == "OnDelete"
    return count(
      wanted, updated: isManual ? wanted : status.updatedNumberScheduled.int, available: status.numberAvailable.int,
      isSeen: status.observedGeneration != .null)
  }

  private static func statefulSet(_ object: KubeObject) -> Health {
    let wanted = object.spec.replicas.int ?? 1
    let isManual = object.spec.updateStrategy.type == "OnDelete"
    // What is below the partition keeps its old revision.
    let kept = object.spec.updateStrategy.rollingUpdate.partition.int ?? 0
    let isUpdated = isManual || object.status.currentRevision == object.status.updateRevision
    return count(
      wanted, updated: isUpdated ? wanted : (object.status.updatedReplicas.int ?? 0) + min(kept, wanted),
      available: object.status.readyReplicas.int, isSeen: object.status.observedGeneration != .null)
  }

  private static func count(_ wanted: Int, updated: Int?, available: Int?, old: Int = 0, isSeen: Bool) -> Health {
    if !isSeen { return .waiting("its controller has not seen it yet") }
    if updated ?? 0 < wanted { return .waiting("\(updated ?? 0) of \(wanted) pods are updated") }
    if available ?? 0 < wanted { return .waiting("\(available ?? 0) of \(wanted) pods are available") }
    return old > 0 ? .waiting("\(old) old pods still run") : .healthy
  }

  private static func job(_ object: KubeObject) -> Health {
    if let failed = object.condition("Failed"), failed.status == "True" {
      return .failed(words(failed))
    }
    if object.condition("Complete")?.status == "True" || object.spec.suspend == true { return .healthy }
    return .waiting("has not finished yet")
  }

  private static func pod(_ object: KubeObject) -> Health {
    if object.status.phase == "Succeeded" || object.isReady { return .healthy }
    let reason = PodProblem(object)?.description ?? "is \(object.status.phase.string ?? "not scheduled")"
    return object.status.phase == "Failed" ? .failed(reason) : .waiting(reason)
  }

  // MARK: Others

  private static func claim(_ object: KubeObject) -> Health {
    switch object.status.phase {
    case "Bound": .healthy
    case "Lost": .failed("its volume is lost")
    default: .waiting("is not bound to a volume")
    }
  }

  private static func definition(_ object: KubeObject) -> Health {
    if let names = object.condition("NamesAccepted"), names.status == "False" { return .failed(words(names)) }
    return object.condition("Established")?.status == "True" ? .healthy : .waiting("is not established yet")
  }

  /// The convention of most other kinds: `Ready` or `Available` is true.
  private static func conditions(_ object: KubeObject) -> Health {
    if let stalled = object.condition("Stalled"), stalled.status == "True" { return .failed(words(stalled)) }
    for type in ["Ready", "Available"] {
      if let condition = object.condition(type), condition.status == "False" { return .waiting(words(condition)) }
    }
    return .healthy
  }

  private static func words(_ condition: JSON) -> String {
    let message = condition.message.string ?? ""
    let reason = condition.reason.string ?? condition.type.string ?? ""
    return message.isEmpty ? reason : "\(reason): \(message)"
  }
}

extension KubeObject {
  /// Why it does not do yet what it is there for, as far as it tells; nil if it does.
  package var waitingReason: String? { Health(self).reason }
}
