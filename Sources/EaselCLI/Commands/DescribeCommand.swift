import EaselModel
import EaselSiteAPI

let describeCommand = CommandDefinition(
  name: "describe", summary: "Show the details of one object, with its conditions and latest events",
  arguments: [
    ArgumentDefinition(
      name: "TYPE", help: Kind.plurals.joined(separator: ", "), completes: .types,
      field: FormField("Kind of object", example: "clusters")),
    ArgumentDefinition(
      name: "NAME", help: "The object's name", required: false, completes: .named,
      field: FormField("Name", example: "edge")),
  ],
  options: [
    .flag(
      "objects", "Of a cluster in controller mode: show its Cluster API objects below their owners",
      field: FormField("With its Cluster API objects"))
  ],
  formats: OutputFormat.structures
) { invocation in
  var words = invocation.arguments[0].split(separator: "/", maxSplits: 1).map(String.init)
  words += invocation.arguments.dropFirst()
  let type = try Kind(word: words.first ?? "")
  let snapshot = try invocation.site.snapshot(toShow: type)
  guard let name = words.count > 1 ? type.fullName(words[1], in: snapshot) : type == .site ? snapshot.site.name : nil
  else {
    throw invocation.usage("easel describe needs NAME: the object's name")
  }
  guard let object = type.objects(in: snapshot).first(where: { $0.name == name }) else {
    throw snapshot.notFound(type, name)
  }
  let format = invocation.format
  if invocation.has("objects") {
    guard type == .cluster else { throw invocation.usage("--objects: only clusters have Cluster API objects") }
    let objects = try invocation.site.send(ListClusterObjects(cluster: name))
    return format.isStructured ? try printValue(objects, format: format) : Terminal.out(tree(objects))
  }
  if format.isStructured { return try printObject(object, format: format) }
  var lines = description(of: object, type: type, in: snapshot, program: invocation.site.program)
  let events = try invocation.site.send(ListEvents(object: object.uid, tail: 10))
  if !events.isEmpty { lines += ["", "Events:"] + events.map { "  " + eventLine($0) } }
  Terminal.out(lines.joined(separator: "\n"))
  warnOfAge(of: [object], in: snapshot, invocation.site)
  try warnOfStandstill(of: [object], in: snapshot, invocation.site)
}

private func description(of object: any Resource, type: Kind, in snapshot: SiteSnapshot, program: String) -> [String] {
  let shown = table(of: type, [object], in: snapshot, wide: true)
  var lines = zip(shown.headings, shown.rows.first ?? []).map { name, value in
    let title = name.prefix(1) + name.dropFirst().lowercased()
    return "\(title):" + String(repeating: " ", count: max(1, 16 - title.count)) + value
  }
  if !object.metadata.labels.isEmpty {
    lines.append(
      "Labels:         "
        + object.metadata.labels.sorted { $0.key < $1.key }.map { "\($0)=\($1)" }.joined(separator: " "))
  }
  switch object {
  case let cluster as Cluster:
    lines += conditions(cluster.status.conditions, snapshot.now)
    let settings = cluster.spec.settingsFields
    if !settings.isEmpty { lines += ["", "Settings:"] + settings.map { "  \($0.path): \($0.value)" } }
    lines += ["", "Machines:"]
    for machine in snapshot.machines where machine.scope == cluster.uid {
      let version = machine.status.kubeletVersion?.description ?? "-"
      lines.append("  \(machine.name)  \(machine.spec.role.words)  \(machine.phaseWords(in: snapshot))  \(version)")
    }
    let addOns = snapshot.addOns(of: cluster)
    if !addOns.isEmpty {
      lines += section("Add-ons", table(of: .addOn, addOns, in: snapshot, wide: false, without: ["CLUSTER"]))
    }
    if case let volumes = Volume.of(cluster), !volumes.isEmpty {
      lines += section("Volumes", table(of: .volume, volumes, in: snapshot, wide: false))
    }
    if case let addresses = snapshot.addresses(of: cluster), !addresses.isEmpty {
      lines += ["", "Applications:"] + addresses.map { "  \($0.name)  \($0.places.joined(separator: ", "))" }
    }
  case let site as Site: lines += siteLines(site) + conditions(site.status.conditions, snapshot.now)
  case let profile as Profile: lines += profileLines(profile, in: snapshot)
  case let host as Host: lines += conditions(host.status.conditions, snapshot.now)
  case let machine as Machine: lines += conditions(machine.status.conditions, snapshot.now)
  case let operation as Operation: lines += operationLines(operation) + nextLines(operation, program)
  case let task as DurableTask:
    lines += ["", (task.spec.operation == nil ? "Reconciler:     " : "Operation:      ") + task.causeName]
  default: break
  }
  return lines
}

private func siteLines(_ site: Site) -> [String] {
  var lines = ["", "Settings:"]
  for setting in SiteSetting.all { lines += setting.get(site.spec).map { "  --\(setting.name) \($0)" } }
  var copies = Table(["TARGET", "LAST GOOD COPY", "ERROR"])
  for target in (site.spec.backupTargets ?? []).map(\.description) {
    let copy = site.status.copies?[target]
    let error = copy?.error ?? copy?.deletionError.map { "cannot delete old copies: \($0)" }
    copies.rows.append([target, copy?.copiedAt?.description ?? "none", error ?? "-"])
  }
  if !copies.rows.isEmpty { lines += section("Copies", copies) }
  let errors = (site.status.deliveryErrors ?? [:]).map { "  cannot \($0): \($1)" }.sorted()
  return lines + (errors.isEmpty ? [] : ["", "Errors:"] + errors)
}

private func tree(_ objects: [ManagedObject]) -> String {
  var table = Table(["OBJECT", "STATUS"])
  table.rows = objects.map { object in
    [String(repeating: "  ", count: object.depth) + "\(object.kind)/\(object.name)", object.summary]
  }
  return table.text()
}

private func conditions(_ conditions: [Condition], _ now: Timestamp) -> [String] {
  guard !conditions.isEmpty else { return [] }
  var table = Table(["TYPE", "STATUS", "SINCE", "REASON", "MESSAGE"])
  for condition in conditions {
    table.rows.append([
      condition.type, condition.status.rawValue, now.seconds(since: condition.since).asDuration, condition.reason,
      condition.message,
    ])
  }
  return section("Conditions", table)
}

func section(_ title: String, _ table: Table) -> [String] {
  ["", "\(title):"] + table.text().split(separator: "\n").map { "  \($0)" }
}

func operationLines(_ operation: Operation) -> [String] {
  var lines = ["", "Steps:"]
  for step in operation.status.steps where step.hasWork {
    if step.state == .blocked, let wait = operation.waitWords {
      lines += ["  waiting  \(wait)", "  pending  \(step.title)"]
      lines += step.items.filter(\.state.isOver).map { "    \($0.state.words)  \($0.name)" }
      continue
    }
    let message = step.message.isEmpty ? "" : "  (\(step.message))"
    lines.append("  \(step.state.words)  \(step.title)\(message)")
    for item in step.items {
      let again = item.attempt > 1 ? " attempt \(item.attempt)" : ""
      lines.append(
        "    \(item.state.words)  \(item.name)\(again)" + (item.message.isEmpty ? "" : "  \(item.message)"))
    }
  }
  return lines
}

/// What can be typed to an operation that has stopped.
private func nextLines(_ operation: Operation, _ program: String) -> [String] {
  guard operation.status.phase == .stopped else { return [] }
  let name = operation.name
  var lines = ["", "Next:", "  \(program) retry \(name)"]
  for step in operation.status.steps where step.state == .stopped {
    for item in step.items where item.state == .stopped {
      let part = "\(name) --step \(step.name) --item \(item.name)"
      lines.append("  \(program) retry \(part)")
      if step.skippable { lines.append("  \(program) skip \(part)") }
    }
  }
  return lines + ["  \(program) abort \(name)"]
}

/// One event on one line.
func eventLine(_ event: Event) -> String {
  "\(event.at)  \(event.severity == .warning ? "Warning" : "Normal ")  \(event.object.kind.rawValue)/\(event.object.name)  "
    + "\(event.reason): \(event.message)"
}
