import EaselKube
import EaselModel

extension AddOns {
  /// What is costly to find out, and stays the same for a definition. A footprint of nil cannot be rendered.
  struct Plans {
    fileprivate var layers: [String: Footprint?] = [:]
    fileprivate var chartDefinitions: [String: Footprint?] = [:]
    fileprivate var definedKinds: [String: String] = [:]
  }

  /// Renders the layers that are not installed yet, so it is asked for only when something may have to be deleted.
  ///
  /// - Parameter excluded: a layer that is about to be replaced.
  mutating func ownership(besides excluded: String? = nil, _ spec: ClusterResource.Spec, _ secret: JSON) async throws
    -> Ownership
  {
    var ownership = Ownership(released: Set(spec.deleteData ?? []), isCertain: observations.areCurrent)
    var definitions: [Place] = []
    for (layer, inventory) in inventories {
      let gone = Array(inventory.leaving) + inventory.kept
      ownership.recorded[layer] = footprint(of: gone + inventory.objects.keys)
      definitions += (hasLeft(layer) ? gone + inventory.objects.keys : gone).filter {
        $0.kind == .customResourceDefinition
      }
    }
    for place in definitions where plans.definedKinds[place.name] == nil {
      plans.definedKinds[place.name] = try await cluster.existing(place)?.definedKind ?? ""
    }
    ownership.definedKinds = plans.definedKinds
    for layer in outline?.layers ?? [] where layer.name != excluded {
      var entry = Ownership.Layer(name: layer.name, isRolledBack: refusal(of: layer) != nil)
      let inventory = inventories[layer.name]
      if let inventory { entry.installed = footprint(of: Array(inventory.objects.keys), namespace: inventory.release) }
      if isInstalled(layer) {
        entry.isSettled = inventory?.wasHealthy == true || layer.onFailure != .rollBack
        // Its inventory lacks the definitions that it has left to another layer.
        if layer.hasChart, !definitions.isEmpty { entry.planned = try await chartDefinitions(of: layer, spec, secret) }
      } else {
        entry.planned = try await plan(of: layer, spec, secret)
        if layer.hasChart { ownership.isCertain = false }
      }
      ownership.layers.append(entry)
    }
    return ownership
  }

  /// The custom resource definitions that other layers have installed, and continue to have.
  mutating func definitions(besides excluded: String, _ spec: ClusterResource.Spec, _ secret: JSON) async throws
    -> Set<Place>
  {
    var found: Set<Place> = []
    for layer in outline?.layers ?? [] where layer.name != excluded {
      let places = (inventories[layer.name]?.objects ?? [:]).keys.filter { $0.kind == .customResourceDefinition }
      let planned = places.isEmpty || isInstalled(layer) ? nil : try await plan(of: layer, spec, secret)
      found.formUnion(places.filter { planned?.contains($0) ?? true })
    }
    return found
  }

  /// The objects of the desired version of a layer; nil if it cannot be rendered.
  mutating func plan(of layer: Outline.Layer, _ spec: ClusterResource.Spec, _ secret: JSON) async throws -> Footprint? {
    if let known = plans.layers[layer.name] { return known }
    let isUpgrade = inventories[layer.name]?.release != nil
    let found = try await renderedFootprint(of: layer, spec, secret) { [helm] rendered, add in
      for object in rendered.objects { add(try object.load()) }
      if rendered.chart != nil { try await helm.predict(rendered, isUpgrade: isUpgrade, add) }
    }
    plans.layers[layer.name] = .some(found)
    return found
  }

  private mutating func chartDefinitions(of layer: Outline.Layer, _ spec: ClusterResource.Spec, _ secret: JSON)
    async throws -> Footprint?
  {
    if let known = plans.chartDefinitions[layer.name] { return known }
    let found = try await renderedFootprint(of: layer, spec, secret) { [helm] rendered, add in
      for definition in try await helm.definitions(of: rendered).objects { add(definition.place.object) }
    }
    // Nothing else would make it try again.
    if found != nil { plans.chartDefinitions[layer.name] = .some(found) }
    return found
  }

  private mutating func renderedFootprint(
    of layer: Outline.Layer, _ spec: ClusterResource.Spec, _ secret: JSON,
    _ list: (Rendered, (KubeObject) -> Void) async throws -> Void
  ) async throws -> Footprint? {
    do {
      guard let rendered = try await render(layer.name, spec, secret, from: nil) else { return nil }
      let namespace = rendered.layer.namespace ?? "default"
      var footprint = Footprint(namespace: namespace)
      try await list(rendered) { footprint.add(planned: $0, defaultNamespace: namespace) }
      return footprint
    } catch let error as EaselError where !error.isPassing {
      log("the objects of \(layer.name) are not known, so nothing is deleted yet: \(message(of: error))")
      return nil
    }
  }

  private func footprint(of places: [Place], namespace: String? = nil) -> Footprint {
    var footprint = Footprint(namespace: namespace)
    for place in places { footprint.add(place, storage: observations[place]?.storage ?? []) }
    return footprint
  }
}
