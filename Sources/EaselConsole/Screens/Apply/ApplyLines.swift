internal import EaselModel
internal import EaselTerminal

/// The texts about a file with definitions.
enum ApplyLines {
  static func name(_ change: DefinedChange) -> String { "\(change.kind.rawValue.lowercased()) \(change.name)" }

  /// The change to each object in the file, above the plan.
  static func preface(_ changes: [DefinedChange]) -> [[Span]] {
    let count = changes.count { !$0.intents.isEmpty }
    var lines: [[Span]] = []
    if count > 1 {
      lines.append([Span(tr("\(count) changes, applied together: if one is refused, none is made."))])
    }
    if changes.count > 1 {
      lines += changes.map { change in
        let (words, style) = effect(change.intents.first)
        return [Span("  "), .padded(name(change), 24), Span(" "), Span(words, style)]
      }
    }
    return lines.isEmpty ? [] : lines + [[]]
  }

  static func warnings(_ warnings: [EaselError]) -> [[Span]] {
    warnings.isEmpty ? [] : warnings.map { [Span($0.description, .warning)] } + [[]]
  }

  private static func effect(_ intent: Intent?) -> (words: String, style: Style) {
    switch intent {
    case .createCluster: (tr("is created"), .ok)
    case .addHost: (tr("is added"), .ok)
    case .importProfile: (tr("is imported"), .ok)
    case nil: (tr("is unchanged"), .muted)
    default: (tr("is changed"), .warning)
    }
  }

  static func problems(_ problems: [EaselError], in path: String) -> [[Span]] {
    let title = tr(
      problems.count, one: "\(problems.count) problem in \(path); nothing was changed",
      other: "\(problems.count) problems in \(path); nothing was changed")
    return [[Span(title, .critical)]] + problems.flatMap { [[]] + PlanLines.problem($0) }
  }

  static func nothing(_ names: [String], in path: String) -> [[Span]] {
    if names.isEmpty { return [[Span(tr("\(path) contains no objects."), .muted)]] }
    return [[Span(tr("There is nothing to do: everything already matches \(path)."))], []]
      + names.map { [Span("  "), Span($0), Span("  " + tr("is unchanged"), .muted)] }
  }
}
