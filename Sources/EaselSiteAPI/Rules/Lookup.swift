internal import EaselEngine
package import EaselModel

extension Kind {
  /// `host`
  package var singular: String { type?.words.first ?? rawValue.lowercased() }
}

extension SiteSnapshot {
  /// - Throws: `NoSuchCluster` and the like (not found), with the nearest name.
  package func require<Object: Resource>(_ type: Object.Type, _ name: String) throws -> Object {
    guard let object = objects[type].first(named: name) else { throw notFound(type.kind, name) }
    return object
  }

  package func notFound(_ kind: Kind, _ name: String) -> EaselError {
    let names = (kind == .addOn ? addOns : objects.objects(of: kind)).map { ($0 as? Profile)?.stack ?? $0.name }
    return EaselError(
      .notFound, reported: "NoSuch\(kind)", "there is no \(kind.singular) \"\(name)\"",
      advice: suggestion(name, among: names) ?? "list them with: \(easel: "get \(kind.singular)s")")
  }
}

extension Operation {
  /// Why it has not succeeded; nil if it has, or if it continues.
  package var failure: EaselError? {
    switch status.phase {
    // What it stopped at is what it was just told to continue from.
    case .stopped where !hasOpenControls:
      EaselError(.failed, .operationStopped, "\(name) has stopped: \(status.message)", advice: stoppedAdvice)
    case .failed: EaselError(.failed, .operationFailed, "\(name) failed: \(status.message)")
    case .aborted: EaselError(.failed, .operationAborted, "\(name) was aborted: \(status.message)")
    default: nil
    }
  }
}
