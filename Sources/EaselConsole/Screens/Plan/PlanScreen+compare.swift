internal import EaselModel
internal import EaselTerminal

/// Compares the definitions of a plan with the current ones.
extension PlanScreen {
  func compare(_ surroundings: Surroundings) -> [Request] {
    let changed = changed(surroundings)
    if changed.count > 1 {
      return [
        .menu(
          Menu(
            tr("Compare the definition of"),
            changed.map { Menu.Item(ActionID(rawValue: Self.comparing + $0.name), $0.name) }))
      ]
    }
    guard let first = changed.first else {
      return [.say(tr("this plan does not change an existing definition"), isProblem: false)]
    }
    return [.open(first.comparison)]
  }

  /// For an entry of the menu of several clusters.
  func compare(chosen action: ActionID, _ surroundings: Surroundings) -> [Request] {
    changed(surroundings).first { action.rawValue == Self.comparing + $0.name }.map { [.open($0.comparison)] } ?? []
  }

  private static let comparing = "plan.compare "

  /// An existing cluster that gets another definition.
  private struct Changed {
    var name: String
    var old: Cluster.Spec
    var new: Cluster.Spec

    var comparison: CompareScreen {
      CompareScreen(name, from: old, to: new, label: tr("with this plan"), intent: nil)
    }
  }

  private func changed(_ surroundings: Surroundings) -> [Changed] {
    changes.intents.compactMap { intent in
      guard case .changeCluster(let name, let spec, _, _) = intent.unscheduled,
        let cluster = surroundings.site?.cluster(name)
      else {
        return nil
      }
      return Changed(name: name, old: cluster.spec, new: spec)
    }
  }

}
