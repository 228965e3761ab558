package import EaselModel

extension ManagedObject {
  /// Puts the Cluster API objects of one cluster in the order of a tree: each below the one that owns it.
  package static func tree(_ objects: [JSON]) -> [ManagedObject] {
    let known = Set(objects.compactMap(\.metadata.uid.string))
    var owned: [String: [JSON]] = [:]
    for object in objects {
      let owners = object.metadata.ownerReferences.array ?? []
      let owner = (owners.first { $0.controller == true } ?? owners.first)?.uid.string
      owned[owner.flatMap { known.contains($0) ? $0 : nil } ?? "", default: []].append(object)
    }
    func lines(below owner: String, _ depth: Int) -> [ManagedObject] {
      (owned[owner] ?? []).map { (rank: $0.rank, object: $0) }.sorted { $0.rank < $1.rank }.flatMap { _, object in
        let below = object.metadata.uid.string.map { lines(below: $0, depth + 1) } ?? []
        return [ManagedObject(object, depth: depth)] + below
      }
    }
    return lines(below: "", 0)
  }

  private init(_ object: JSON, depth: Int) {
    let status = object.status
    // Providers for an older contract write the new conditions below `v1beta2`.
    let all = (status.v1beta2.conditions.array ?? []) + (status.conditions.array ?? [])
    var conditions: [Condition] = []
    for condition in all.compactMap(Condition.init(_:)) where conditions[condition.type] == nil {
      conditions.append(condition)
    }
    let main = ["Available", "Ready", "RemediationAllowed"].lazy.compactMap { conditions[$0] }.first
    var isReady = main.map { $0.status == .yes }
    var words = main.map { $0.status == .yes ? $0.type : "not \($0.type): \($0.said)" }
    if object.metadata.deletionTimestamp != .null {
      (isReady, words) = (false, "being deleted" + (conditions["Deleting"].map { ": \($0.said)" } ?? ""))
    }
    let machines = object.spec.replicas.int.map { "\(status.readyReplicas.int ?? 0)/\($0)" }
    self.init(
      kind: object.kind.string ?? "", name: object.metadata.name.string ?? "", depth: depth, isReady: isReady,
      summary: [machines, words].compactMap(\.self).joined(separator: " "), conditions: conditions)
  }
}

extension JSON {
  /// Its place among those of the same owner.
  fileprivate var rank: String {
    let order = ["Cluster", "Control", "Deployment", "Set", "Machine", "Config", "Check"]
    let kind = self.kind.string ?? ""
    let place = order.lastIndex { kind.contains($0) } ?? order.count
    return "\(place) \(kind) \(self.metadata.name.string ?? "")"
  }
}

extension Condition {
  fileprivate init?(_ json: JSON) {
    guard let type = json.type.string, let status = json.status.string.flatMap(Status.init(rawValue:)) else {
      return nil
    }
    self.init(
      type: type, status: status, reason: json.reason.string ?? "", message: json.message.string ?? "",
      since: json.lastTransitionTime.string.flatMap { Timestamp($0) } ?? .zero)
  }

  fileprivate var said: String { message.isEmpty ? reason : message.firstLine }
}

extension String {
  /// Cluster API lists several reasons as lines that begin with a star.
  package var firstLine: String {
    let lines = split(separator: "\n").map { $0.drop { $0 == " " }.trimmingPrefix("* ") }
    // A heading says nothing without its first item.
    return lines.prefix(lines.first?.last == ":" ? 2 : 1).joined(separator: " ")
  }
}
