import EaselKube
import EaselModel

/// Who in the whole profile has, will have or needs an object. Pruning, removal, `deleteData` and `DataKept` all ask here.
struct Ownership {
  /// A layer of the desired profile.
  struct Layer {
    var name: String
    /// What is in the cluster now, of whichever version.
    var installed = Footprint()
    /// What the desired version has besides; nil if that cannot be found out.
    var planned: Footprint? = Footprint()
    /// The desired version is installed, and no rollback can follow.
    var isSettled = false
    var isRolledBack = false
  }

  enum Use {
    /// A settled layer has it, and is responsible for it from now on.
    case owned
    /// A layer may still get it or depends on it. It is neither deleted nor offered for deletion.
    case needed
    case unused
  }

  var layers: [Layer] = []
  /// By layer, also of those that have left the profile: all that its inventory lists.
  var recorded: [String: Footprint] = [:]
  /// `GROUP/KIND` by the name of its definition.
  var definedKinds: [String: String] = [:]
  /// The definition's `deleteData`.
  var released: Set<String> = []
  /// False while something is only predicted: a chart can render other objects when its turn comes. No data is deleted then.
  var isCertain = true

  /// - Parameter holder: the layer that the object has left.
  func use(of place: Place, leaving holder: String) -> Use {
    if layers.contains(where: { $0.isSettled && $0.installed.contains(place) }) { return .owned }
    let satisfied = Dependency.satisfied(by: place, definedKinds: definedKinds)
    if satisfied.contains(.namespace(ClusterResource.namespace)) { return .needed }
    for layer in layers {
      if layer.installed.contains(place) || layer.installed.depends(onAny: satisfied) { return .needed }
      // A rollback deletes what the failed version has created, but not what it has got from another layer.
      if layer.isRolledBack, layer.name == holder, !isRecorded(place, besides: holder) { continue }
      guard let planned = layer.planned, !planned.contains(place), !planned.depends(onAny: satisfied) else {
        return .needed
      }
    }
    return .unused
  }

  /// Whether a layer of the profile has this very object, or will have it.
  func isInProfile(_ place: Place) -> Bool {
    layers.contains { $0.installed.contains(place) || $0.planned?.contains(place) ?? true }
  }

  func isRecorded(_ place: Place, besides holder: String) -> Bool {
    recorded.contains { $0.key != holder && $0.value.contains(place) }
  }

  /// Whether `deleteData` allows it. A layer's name releases neither namespaces, which can hold what others have created, nor what
  /// would take the data of another layer with it.
  func mayDeleteData(_ place: Place, leaving holder: String) -> Bool {
    guard isCertain, !released.isEmpty, use(of: place, leaving: holder) == .unused else { return false }
    if released.contains(place.description) { return true }
    func isReleased(_ layer: String) -> Bool { released.contains(layer) && !layers.contains { $0.name == layer } }
    let satisfied = Dependency.satisfied(by: place, definedKinds: definedKinds)
    return place.kind != .namespace && isReleased(holder)
      && recorded.allSatisfy { isReleased($0.key) || !($0.value.contains(place) || $0.value.depends(onAny: satisfied)) }
  }
}
