internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// The actions on an operation.
enum OperationActions {
  /// Whether an action has an effect on an operation in its current state.
  static func offers(_ action: ActionID, _ operation: Operation?) -> Bool {
    guard let operation else { return !action.rawValue.hasPrefix("operation.") }
    switch action {
    case "operation.retry": return operation.status.phase == .stopped
    case "operation.skip":
      return operation.status.phase == .stopped
        && operation.stepsAtWork.contains { $0.state == .stopped && $0.skippable }
    case "operation.approve": return operation.pendingSchedule != nil
    case "operation.abort": return !operation.status.phase.isFinal && !operation.isAborting
    case "operation.compare": return operation.spec.before != nil
    // The operation does not show whether an engine is running.
    case "operation.engine": return false
    default: return true
    }
  }

  /// - Parameter line: the selected step and item, if any.
  static func requests(
    _ action: ActionID, operation: Operation, line: (step: String, item: String?)?, _ surroundings: Surroundings
  ) -> [Request] {
    let name = operation.name
    switch action {
    case "operation.retry", "operation.skip", "operation.abort":
      if operation.status.phase.isFinal {
        return [.say(ended(operation, action, surroundings.site), isProblem: false)]
      }
    default: break
    }
    switch action {
    case "operation.approve":
      guard operation.pendingSchedule != nil else {
        return [.say(tr("\(name) waits for no window or approval"), isProblem: false)]
      }
      let body = OperationApproval.lines(operation, surroundings.site)
      return [
        .ask(
          Dialog(tr("Approve \(name)"), body: body, confirm: tr("Approve")),
          [.submit(ChangeSet(.approve(operation: name)))])
      ]
    case "operation.engine":
      guard let site = surroundings.site, Standstill(of: operation, site) != nil else {
        return [.say(tr("\(name) needs no engine now"), isProblem: false)]
      }
      return [.startEngine]
    case "operation.retry":
      guard operation.status.phase == .stopped else {
        return [.say(tr("\(name) has not stopped: there is nothing to retry"), isProblem: false)]
      }
      let part = stopped(operation, line)
      let what =
        part.map { part in
          part.item.map { tr("\($0), step \"\(part.title)\"") } ?? tr("step \"\(part.title)\"")
        } ?? tr("everything that stopped")
      let body: [[Span]] = [[Span(tr("Retry \(what). The attempt count starts over."))], []]
      return [
        .ask(
          Dialog(tr("Retry \(name)"), body: body, confirm: tr("Retry")),
          [.submit(ChangeSet(.retry(operation: name, step: part?.step, item: part?.item)))])
      ]
    case "operation.skip":
      if let named = line?.item, let step = operation.stepsAtWork.first(where: { $0.name == line?.step }),
        step.items.first(where: { $0.name == named })?.state != .stopped
      {
        return [.say(tr("\(named) has not stopped at \"\(step.title)\": there is nothing to skip"), isProblem: true)]
      }
      guard let part = stopped(operation, line), let item = part.item else {
        return [.say(tr("select the host that stopped, then skip it"), isProblem: false)]
      }
      guard let step = operation.stepsAtWork.first(where: { $0.name == part.step }), step.skippable else {
        return [.say(tr("\"\(part.title)\" cannot be skipped: later steps depend on it"), isProblem: true)]
      }
      let stage = step.items.first { $0.name == item }?.stage
      let skip = stage.flatMap { WorkflowIndex.skip(part.step, stage: $0, of: operation.spec.verb) }
      let body = skipping(skip, part.title, on: item)
      return [
        .ask(
          Dialog(tr("Skip on \(item)"), body: body, confirm: tr("Skip")),
          [.submit(ChangeSet(.skip(operation: name, step: part.step, item: item)))])
      ]
    case "operation.abort":
      guard !operation.isAborting else { return [.say(tr("\(name) is already being aborted"), isProblem: false)] }
      let left = operation.status.steps.flatMap { step -> [String] in
        if step.state == .waiting { return [step.title] }
        let items = step.items.filter { $0.state == .waiting || $0.state == .stopped || $0.state == .blocked }
        return items.isEmpty ? [] : ["\(step.title): \(items.map(\.name).joined(separator: ", "))"]
      }
      var body: [[Span]] = [[Span(abortion(operation, surroundings.site?.cluster(operation.spec.target.name)))]]
      if !left.isEmpty {
        body.append([])
        body.append([Span(tr("These are not done:"), .heading)])
        body += left.map { [Span("  "), Span($0)] }
      }
      body.append([])
      return [
        .ask(
          Dialog(tr("Abort \(name)"), body: body, confirm: tr("Abort"), cancel: tr("Keep it running")),
          [.submit(ChangeSet(.abort(operation: name)))])
      ]
    case "operation.compare":
      guard let site = surroundings.site, operation.spec.before != nil else {
        return [.say(tr("\(name) does not change an existing definition"), isProblem: false)]
      }
      guard let cluster = site.cluster(operation.spec.target.name), cluster.uid == operation.spec.target.uid else {
        return [.say(tr("cluster \(operation.spec.target.name) no longer exists"), isProblem: false)]
      }
      return [.open(CompareScreen(cluster, site: site, operation: name))]
    case "operation.target":
      return operation.spec.target.kind == .cluster
        ? [.open(ClusterDetailScreen(operation.spec.target.name))]
        : [.open(HostDetailScreen(operation.spec.target.name))]
    default: return []
    }
  }

  /// The skipped stage and its consequences.
  ///
  /// - Parameter skip: nil if the leading engine has a stage that this build does not know.
  private static func skipping(_ skip: WorkflowIndex.Skip?, _ title: String, on item: String) -> [[Span]] {
    guard let skip else { return [[Span(tr("Skip \"\(title)\" on \(item)."))], []] }
    let what =
      skip.leavesItem
      ? tr("\"\(title)\" is skipped on \(item), where it stopped at \(skip.doing).")
      : tr("\(item) continues without \(skip.doing); the rest of \"\(title)\" is done.")
    return [[Span(what)], [Span(tr("That means: \(skip.means)."))], []]
  }

  /// The message for a finished operation, with advice if something is incomplete.
  static func ended(_ operation: Operation, _ action: ActionID, _ site: SiteView?) -> String {
    let (name, phase) = (operation.name, operation.status.phase)
    let text = tr("\(name) has ended: \(Words.word(phase))")
    guard phase != .succeeded, action == "operation.retry" else { return text }
    let target = operation.spec.target
    let isThere = target.kind == .cluster ? site?.cluster(target.name) != nil : site?.host(target.name) != nil
    return isThere
      ? tr("\(text). To request the change again, open \(target.name) with t") : tr("\(text). Request it again")
  }

  /// The effect of an abort on this kind of target.
  private static func abortion(_ operation: Operation, _ cluster: Cluster?) -> String {
    let target = operation.spec.target
    if cluster?.spec.has(.clusterAPI) == true {
      return operation.spec.verb == .createCluster && cluster?.status.pivotedAt == nil
        ? tr("It stops after the running step. What has been created of \(target.name) is deleted.")
        : tr("It stops after the running step. Cluster API returns \(target.name) to its definition from before.")
    }
    let (settlesDefinition, cleansHosts) = WorkflowIndex.abort(of: operation.spec.verb)
    if cleansHosts {
      return tr(
        """
        It stops after the running step. Machines that have joined stay; other hosts are reset and free again; \
        the definition of \(target.name) is updated to match.
        """)
    }
    return settlesDefinition
      ? tr(
        "It stops after the running step. Finished steps are kept; the definition of \(target.name) is updated to match."
      )
      : tr("It stops after the running step. Finished steps on \(target.name) are kept.")
  }

  /// A single question for several operations.
  static func requests(
    _ action: ActionID, operations: [Operation], _ surroundings: Surroundings
  ) -> [Request] {
    guard operations.count > 1 else {
      return operations.first.map { requests(action, operation: $0, line: nil, surroundings) } ?? []
    }
    func ask(_ title: String, _ body: String, _ confirm: String, _ chosen: [Operation], _ intent: (String) -> Intent)
      -> [Request]
    {
      guard !chosen.isEmpty else {
        return [.say(tr("this is possible for none of the marked operations"), isProblem: false)]
      }
      let names = chosen.map { [Span("  \($0.name)")] }
      return [
        .ask(
          Dialog(
            tr(
              chosen.count, one: "\(title) \(chosen.count) operation", other: "\(title) \(chosen.count) operations"),
            body: [[Span(body)]] + names + [[]], confirm: confirm),
          chosen.map { .submit(ChangeSet(intent($0.name))) })
      ]
    }
    switch action {
    case "operation.retry":
      return ask(
        tr("Retry"), tr("Retry all stopped steps of:"), tr("Retry"),
        operations.filter { $0.status.phase == .stopped }
      ) { .retry(operation: $0, step: nil, item: nil) }
    case "operation.abort":
      return ask(
        tr("Abort"), tr("They stop after the running step. Hosts that have not joined are reset:"), tr("Abort"),
        operations.filter { !$0.status.phase.isFinal && !$0.isAborting }
      ) { .abort(operation: $0) }
    default: return requests(action, operation: operations[0], line: nil, surroundings)
    }
  }

  private static func stopped(
    _ operation: Operation, _ line: (step: String, item: String?)?
  ) -> (step: String, title: String, item: String?)? {
    let steps = operation.stepsAtWork.filter { $0.state == .stopped }
    guard let step = steps.first(where: { $0.name == line?.step }) ?? steps.first else { return nil }
    let items = step.items.filter { $0.state == .stopped }
    let item =
      line?.step == step.name
      ? items.first { $0.name == line?.item } ?? (items.count == 1 ? items.first : nil)
      : items.count == 1 ? items.first : nil
    return (step.name, step.title, item?.name)
  }
}
