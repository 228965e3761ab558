import EaselModel
import EaselSiteAPI

let eventsCommand = CommandDefinition(
  name: "events", aliases: ["ev"], summary: "Show events",
  arguments: [
    ArgumentDefinition(
      name: "TYPE", help: "With NAME: the type of that object", required: false, completes: .types,
      field: FormField("Kind of object", example: "clusters")),
    ArgumentDefinition(
      name: "NAME", help: "Only about this object", required: false, completes: .named,
      field: FormField("Name", example: "edge")),
  ],
  options: [
    .flag("follow", "Follow new events", short: "f"),
    .value(
      "tail", "N", "Only the newest N events",
      field: FormField("Newest events", example: "100", help: "How many events are shown")),
  ], formats: OutputFormat.structures
) { invocation in
  var about: UID?
  let words = invocation.arguments.prefix(1).flatMap { $0.split(separator: "/", maxSplits: 1).map(String.init) }
  if let word = words.first {
    let type = try Kind(word: word)
    guard let name = words.dropFirst().first ?? invocation.argument(1) else {
      throw invocation.usage("easel events \(word) needs a NAME")
    }
    let snapshot = try invocation.snapshot
    guard let object = type.objects(in: snapshot).first(where: { $0.name == name }) else {
      throw snapshot.notFound(type, name)
    }
    about = object.metadata.uid
  }
  let format = invocation.format
  if format == .yaml, invocation.has("follow") {
    throw invocation.usage("followed events cannot be printed as one YAML document: with --follow, -o takes json")
  }
  let events = try invocation.site.send(ListEvents(object: about, tail: invocation.integer("tail")))
  if format.isStructured, !invocation.has("follow") {
    return try printValue(ItemList(items: events), format: format)
  }
  var last = events.last?.sequence ?? 0
  for event in events { Terminal.out(format == .json ? try jsonLine(event) : eventLine(event)) }
  guard invocation.has("follow") else { return }
  Interrupts.catchThem()
  while !Interrupts.pending {
    for event in try invocation.site.send(ListEvents(after: last, object: about)) {
      Terminal.out(format == .json ? try jsonLine(event) : eventLine(event))
      last = event.sequence
    }
    pause(milliseconds: 200)
  }
  throw Ending(status: 130)
}

let logsCommand = CommandDefinition(
  name: "logs",
  summary: "Show the log of an operation, a task, an add-on, a pod, or a systemd unit or static pod on a host",
  discussion:
    "easel logs OPERATION prints the log of each task under its name; easel logs HOST/UNIT reads it through the host's agent, also\n"
    + "when the cluster is down: UNIT is a systemd unit such as kubelet, or a static pod such as etcd or kube-apiserver.\n"
    + "easel logs CLUSTER/ADDON prints the logs of the add-on's pods, and easel logs CLUSTER/NAMESPACE/POD[/CONTAINER] that of any pod.",
  arguments: [
    ArgumentDefinition(
      name: "NAME", help: "OPERATION, TASK, HOST/UNIT, CLUSTER/ADDON or CLUSTER/NAMESPACE/POD", completes: .operations,
      field: FormField(
        "Log of", example: "node1/kubelet",
        help:
          "An operation, a task, a unit such as node1/kubelet, an add-on such as edge/ingress, or a pod such as edge/shop/cart-0"
      ))
  ],
  options: [
    .flag("follow", "Follow the log until the operation or task has ended, or until Ctrl-C", short: "f"),
    .value(
      "tail", "N", "Only the last N lines",
      field: FormField("Last lines", example: "100", help: "How many lines are shown")),
    .flag(
      "previous", "Of a pod: the run before this one, such as the one that crashed",
      field: FormField("The previous run")),
  ]
) { invocation in
  let name = invocation.arguments[0]
  let snapshot = try invocation.snapshot
  if let operation = snapshot.operations.first(where: { $0.name == name }) {
    return try printLog(of: operation, invocation)
  }
  if try !invocation.site.send(ListTasks(name: name)).isEmpty {
    if invocation.has("follow") { return try followLog(ofTask: name, invocation) }
    var lines = try invocation.site.send(GetTaskLog(task: name))
    if let tail = try invocation.integer("tail") { lines = Array(lines.suffix(tail)) }
    return Terminal.out(lines.joined(separator: "\n"))
  }
  let parts = name.split(separator: "/", maxSplits: 1).map(String.init)
  if case let path = name.split(separator: "/").map(String.init), (3...4).contains(path.count), !name.contains("//"),
    snapshot.clusters.first(named: path[0]) != nil
  {
    return try printPodLog(Array(path.dropFirst()), of: path[0], invocation)
  }
  if parts.count == 2, snapshot.hosts.first(named: parts[0]) != nil {
    return try printUnitLog(host: parts[0], unit: parts[1], invocation)
  }
  if parts.count == 2, let host = snapshot.machines.first(named: parts[0])?.host {
    return try printUnitLog(host: host.name, unit: parts[1], invocation)
  }
  if parts.count == 2, snapshot.clusters.first(named: parts[0]) != nil {
    return try printLog(of: parts[1], on: parts[0], invocation, everyMilliseconds: 4000) { cursor, lines in
      try invocation.site.send(GetAddOnLog(addOn: parts[1], cluster: parts[0], cursor: cursor, lines: lines))
    }
  }
  if snapshot.clusters.first(named: name) != nil, snapshot.hosts.first(named: name) == nil {
    throw EaselError(
      .notFound, .noSuchLog, "\(name) is a cluster; each of its pods and operations has its own log",
      advice:
        "choose one: \(easel: "logs \(name)/NAMESPACE/POD"); list them with: \(easel: "get pods --cluster \(name)"), \(easel: "get operations --cluster \(name)")"
    )
  }
  if snapshot.hosts.first(named: name) != nil {
    throw EaselError(
      .usage, .noUnit, "\(name) is a host; each of its units has its own log",
      advice: "choose one: \(easel: "logs \(name)/UNIT"); list them with: \(easel: "host units \(name)")")
  }
  throw EaselError(
    .notFound, .noSuchLog, "there is no operation, task, HOST/UNIT or CLUSTER/ADDON \"\(name)\"",
    advice: suggestion(name, among: snapshot.operations.map(\.name))
      ?? "list operations with: \(easel: "get operations")")
}

private func printLog(of operation: Operation, _ invocation: Invocation) throws {
  if !invocation.has("follow") {
    var lines: [String] = []
    for task in try invocation.site.send(ListTasks(operation: operation.name)) {
      lines.append("== \(task.name)  \(task.status.state.words)")
      lines += try invocation.site.send(GetTaskLog(task: task.name))
    }
    if let tail = try invocation.integer("tail") { lines = Array(lines.suffix(tail)) }
    Terminal.out(lines.joined(separator: "\n"))
    return try warnOfStandstill(of: [operation], in: invocation.snapshot, invocation.site)
  }
  var logs = TaskLogFollower()
  let tail = try invocation.integer("tail") ?? .max
  for line in try logs.newLines(of: operation, in: invocation.site).suffix(tail) { Terminal.out(line) }
  var follower = OperationFollower(site: invocation.site, timeoutSeconds: nil, stream: 1, isNew: false)
  follower.taskLogs = logs
  _ = try follower.follow(ObjectReference(operation))
}

private func followLog(ofTask name: String, _ invocation: Invocation) throws {
  var logs = TaskLogFollower()
  var tail = try invocation.integer("tail") ?? .max
  Interrupts.catchThem()
  while !Interrupts.pending {
    guard let task = try invocation.site.send(ListTasks(name: name)).first else { return }
    for line in try logs.newLines(of: task, in: invocation.site).suffix(tail) { Terminal.out(line) }
    if task.status.state.isFinal { return }
    tail = .max
    pause(milliseconds: 500)
  }
  throw Ending(status: 130)
}

/// Prints what a unit on a host has logged, as its agent reads it.
func printUnitLog(host: String, unit: String, _ invocation: Invocation) throws {
  try printLog(of: unit, on: host, invocation) { cursor, lines in
    try invocation.site.send(GetUnitLog(unit: unit, host: host, cursor: cursor, lines: lines))
  }
}

/// - Parameter read: the lines after a cursor, at most that many.
func printLog(
  of unit: String, on host: String, _ invocation: Invocation, everyMilliseconds interval: Int = 500,
  read: (String?, Int) throws -> HostLogPage
) throws {
  let lines = try invocation.integer("tail", in: 1...5000) ?? 200
  var page = try read(nil, lines)
  for line in page.lines { Terminal.out(line) }
  guard invocation.has("follow") else { return }
  Interrupts.catchThem()
  var isLost = false
  while !Interrupts.pending {
    pause(milliseconds: interval)
    guard page.cursor != nil else {
      throw EaselError(
        .failed, .notFollowed, "the agent on \(host) is too old to follow the log of \(unit)",
        advice: "upgrade the agent with: \(easel: "host upgrade \(host)")")
    }
    do {
      let more = try read(page.cursor, 5000)
      if isLost { Terminal.err("-- \(host) responds again --") }
      isLost = false
      for line in more.lines { Terminal.out(line) }
      page.cursor = more.cursor ?? page.cursor
    } catch let error as EaselError where error.category == .failed {
      // The log goes on where it ended once the host is back.
      if !isLost { Terminal.err("-- \(error.message); waiting for \(host) --") }
      isLost = true
      pause(milliseconds: 1500)
    }
  }
  throw Ending(status: 130)
}
