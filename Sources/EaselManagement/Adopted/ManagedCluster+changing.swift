import EaselKube
import EaselModel

/// Changes in the objects of a cluster that Easel did not create. Only the named fields are written, so that all others keep their owners.
extension ManagedCluster {
  /// - Parameter changes: kind, name and the changed fields of each object.
  /// - Parameter holdingPools: the changes of pools are only checked.
  /// - Throws: before anything changes, if Kubernetes would be downgraded or a template does not exist.
  package func change(_ changes: [KubeObject], holdingPools: Bool = false) async throws {
    var pending: [(object: KubeObject, fields: JSON, template: KubeObject?)] = []
    for change in changes where change.spec != [:] {
      let kind = change.json.kind == "KubeadmControlPlane" ? Self.controlPlane : Self.machineDeployment
      let object = try await client.get(served(kind), change.name, in: namespace)
      let template = try await template(object.machineTemplate, of: object)
      let config = object.spec.template.spec.bootstrap.configRef
      if config != .null { _ = try await self.template(config, of: object) }
      var fields = change.spec
      var copy: KubeObject?
      if let (old, new) = try object.upgrade(to: fields) {
        copy = template.copy(replacing: old, with: new)
        if let copy { fields.merge(object.reference(toTemplate: copy.name)) }
      }
      if object.kind.apiVersion.hasSuffix("v1beta1"), fields.rollout != .null {
        (fields.rolloutAfter, fields.rollout) = (fields.rollout.after, .null)
      }
      pending.append((object, fields, copy))
    }
    for (object, fields, template) in pending where !holdingPools || object.kind.name != Self.machineDeployment.name {
      if let template { try await create(template) }
      try await client.patch(object.kind, object.name, in: namespace, ["spec": fields])
    }
  }

  /// Without it the owner would make no machine, and say so only in a condition.
  private func template(_ reference: JSON, of owner: KubeObject) async throws -> KubeObject {
    let name = reference.name.string ?? ""
    if let kind = try await kind(of: reference), let template = try await client.find(kind, name, in: namespace) {
      return template
    }
    throw EaselError(
      .refused, .templateMissing, "\(owner) refers to \(reference.kind.string ?? "") \(name), which does not exist",
      advice: "create it, or change the reference with kubectl")
  }

  /// Older references name the version, newer ones only the group, of which the definition is asked.
  func kind(of reference: JSON) async throws -> KubeKind? {
    let kind = reference.kind.string ?? ""
    var version = reference.apiVersion.string
    if version == nil, let group = reference.apiGroup.string { version = try await storedVersion(of: kind, in: group) }
    return version.map { KubeKind($0, kind) }
  }

  private func storedVersion(of kind: String, in group: String) async throws -> String? {
    let definitions = try await client.list(.customResourceDefinition, labels: "clusterctl.cluster.x-k8s.io").objects
    return definitions.lazy.compactMap { MovableKind($0) }.first {
      $0.kind.name == kind && $0.kind.apiVersion.hasPrefix("\(group)/")
    }?.kind.apiVersion
  }

  /// Templates cannot be changed. One of that name is there when this was interrupted, or when several pools use it.
  private func create(_ template: KubeObject) async throws {
    do { try await client.create(template) } catch let error as EaselError where error.is(.alreadyExists) {
      guard let known = try await client.find(template.kind, template.name, in: namespace),
        known.spec.template.spec != template.spec.template.spec
      else { return }
      throw EaselError(
        .conflict, .templateExists, "there is another \(template) with other contents",
        advice: "delete it if nothing uses it")
    }
  }
}

extension KubeObject {
  /// Where a KubeadmControlPlane of v1beta2, one of v1beta1, or a MachineDeployment names its machines' template.
  private static let templatePaths = [
    ["machineTemplate", "spec", "infrastructureRef"], ["machineTemplate", "infrastructureRef"],
    ["template", "spec", "infrastructureRef"],
  ]

  private var templatePath: [String] {
    Self.templatePaths.first { $0.reduce(json.spec) { $0[$1] } != .null } ?? Self.templatePaths[0]
  }

  fileprivate var machineTemplate: JSON { templatePath.reduce(json.spec) { $0[$1] } }

  /// The fields of its spec that make it use another template.
  fileprivate func reference(toTemplate name: String) -> JSON {
    templatePath.reversed().reduce(["name": .string(name)]) { [$1: $0] }
  }
}

extension JSON {
  /// Takes in the fields of another object, at any depth.
  fileprivate mutating func merge(_ other: JSON) {
    guard let fields = other.object, object != nil else { return self = other }
    for (name, value) in fields {
      var merged = self[name]
      merged.merge(value)
      self[name] = merged
    }
  }
}
