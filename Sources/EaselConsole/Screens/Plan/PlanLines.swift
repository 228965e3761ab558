internal import EaselModel
internal import EaselPlans
internal import EaselSimulation
internal import EaselTerminal

/// A plan as lines of text: what stands against it, the effect on each host, the rest, and every step.
enum PlanLines {
  static func lines(_ plan: PlanPreview, learnt: LearntTimes?, withSteps: Bool = true) -> [[Span]] {
    var lines: [[Span]] = []
    func list(_ title: String, _ items: [String], _ style: Style) {
      guard !items.isEmpty else { return }
      lines.append([Span(title, .heading)])
      for item in items { lines.append([Span("  "), Span(Words.prose(item), style)]) }
      lines.append([])
    }

    if !plan.losses.isEmpty {
      lines.append([
        Span(tr("Hosts to reset (Kubernetes and its data are removed)"), .critical),
        Span("  \(plan.losses.count)", .muted),
      ])
      lines += plan.losses.map { [Span("  "), .padded($0.host, 14), Span(" "), Span($0.machine, .muted)] } + [[]]
    }
    list(tr("Blocked by"), plan.obstacles, .critical)
    lines += effects(plan, learnt: learnt)
    for section in plan.sections ?? [] { list(section.title, section.lines, .plain) }
    list(tr("Warnings"), plan.warnings ?? [], .warning)
    list(tr("Downloads"), plan.downloads, .info)
    list(tr("Interrupts"), plan.interruptions, .warning)
    list(tr("Permanent"), plan.permanent, .warning)
    list(tr("Edited by hand"), plan.handEdits ?? [], .warning)
    list(tr("Settings"), plan.settings ?? [], .info)
    lines += layers(plan)
    lines += withSteps ? steps(plan, learnt: learnt) : []
    list(tr("Credentials"), plan.credentials, .muted)
    return lines
  }

  static func steps(_ plan: PlanPreview, learnt: LearntTimes?) -> [[Span]] {
    guard !plan.steps.isEmpty else { return [] }
    var lines = [[Span(tr("Steps, in this order"), .heading)]]
    for (number, phase) in plan.phases.enumerated() {
      let timing = plan.timing.first { $0.title == phase.reason }
      let time = LearntTimes.sentence(
        assumed: phase.seconds, learnt: timing.flatMap { learnt?.step($0.step, items: $0.items) })
      lines.append([Span("  \(number + 1). "), Span(phase.reason, .accent), Span("  \(time)", .muted)])
      for step in phase.steps {
        let impact = step.impact == .none ? [] : [Span(": "), Span(Words.word(step.impact), style(step.impact))]
        let risk = step.risk.isEmpty ? [] : [Span("; \(step.risk)", .warning)]
        lines.append([Span("     "), .padded(step.host, 14), Span(" "), Span(step.action)] + impact + risk)
      }
    }
    return lines + [[]]
  }

  /// What it is, and what it does to how many hosts for how long.
  static func head(_ plan: PlanPreview) -> [[Span]] {
    let lines = [[Span(Words.prose(plan.summary), .heading)], [Span(plan.effect, .accent)]].filter {
      !$0.plainText.isEmpty
    }
    return lines.isEmpty ? [] : lines + [[]]
  }

  private static func effects(_ plan: PlanPreview, learnt: LearntTimes?) -> [[Span]] {
    var lines: [[Span]] = []
    guard !plan.steps.isEmpty else { return lines }
    let time = (learnt?.whole(like: plan.timing)).map { "; " + LearntTimes.sentence($0) } ?? ""
    let (steps, impacts) = (plan.steps.count, plan.impacts)
    let count = tr(steps, one: "  \(steps) step", other: "  \(steps) steps") + time
    let title = plan.machineChanges.isEmpty ? tr("Effect on each host") : tr("Effect on each machine")
    lines.append([Span(title, .heading), Span(count, .muted)])
    let name = CellText.widest(of: plan.machineChanges.map(\.machines), least: 14)
    lines += plan.machineChanges.map { change in
      [Span("  "), .padded(change.machines, name), Span(" "), Span(change.effect, style(change.action))]
    }
    lines += impacts.map { host in
      [
        Span("  "), .padded(host.host, 14), Span(" "), .padded(plan.machines[host.host] ?? "", 18, .muted), Span(" "),
      ]
        + host.impacts.enumerated().flatMap { place, impact in
          (place == 0 ? [] : [Span(", ")]) + [Span(Words.word(impact), style(impact))]
        }
    }
    let affected = Set(impacts.map(\.host))
    lines += plan.hosts.filter { !affected.contains($0) }.map { host in
      [
        Span("  "), .padded(host, 14), Span(" "), .padded(plan.machines[host] ?? "", 18, .muted),
        Span(" " + tr("keeps running"), .ok),
      ]
    }
    if lines.count == 1 { lines.append([Span("  " + tr("no machine is changed"), .muted)]) }
    return lines + [[]]
  }

  /// What a change of the profile means for each layer.
  private static func layers(_ plan: PlanPreview) -> [[Span]] {
    guard !plan.layers.isEmpty else { return [] }
    let name = CellText.widest(of: plan.layers.map(\.name), least: 14)
    var lines = [[Span(tr("Layers"), .heading)]]
    for layer in plan.layers {
      let versions = Set([layer.from, layer.to].compactMap(\.self)).count == 2
      let version = versions ? "\(layer.from ?? "") -> \(layer.to ?? "")" : layer.to ?? layer.from ?? ""
      lines.append([
        Span("  "), .padded(layer.name, name), Span(" "), .padded(version, 16, .muted), Span(" "),
        .padded(Words.word(layer.action), 10, style(layer.action)),
        Span(layer.action == .unchanged ? "" : layer.effect, .muted),
      ])
    }
    return lines + [[]]
  }

  private static func style(_ action: PlanPreview.MachineChange.Action) -> Style {
    switch action {
    case .create: .info
    case .replace: .warning
    case .delete: .critical
    }
  }

  private static func style(_ action: LayerChange.Action) -> Style {
    switch action {
    case .install: .info
    case .change: .warning
    case .remove: .critical
    case .unchanged: .muted
    }
  }

  /// An error with its position, advice and code.
  static func problem(_ problem: EaselError) -> [[Span]] {
    var what = problem
    what.remedy = ""
    var lines = [[Span("  "), Span(what.description, .warning)]]
    if !problem.advice.isEmpty { lines.append([Span("  "), Span(problem.advice)]) }
    lines.append([Span("  "), Span(tr("code \(problem.code)"), .muted)])
    return lines
  }

  static func style(_ impact: Impact) -> Style {
    switch impact {
    case .dataLost, .shutsDown, .reboots: .critical
    case .servicesRestart, .podsMove, .leavesCluster, .leavesEtcd: .warning
    case .joins, .starts, .softwareInstalled, .noNewPods, .takesPods, .settingsChange, .joinsSite: .info
    case .none: .muted
    }
  }
}
