internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Scales a cluster by role and pool. Unsafe numbers are refused immediately.
struct ScaleScreen: FormScreen {
  /// A larger shortage is probably a typing error.
  private static let maxOfferedHosts = 20

  private let cluster: Cluster
  var form: Form
  private var free = 0
  private var site: SiteSnapshot?
  private var profile: Profile?
  var title: String { tr("Scale \(cluster.name)") }
  var tab: RootTab { .clusters }
  var steps: FormSteps { .only(tr("plan")) }
  /// Numbers that were typed for an earlier definition are none for this one.
  var draftName: String? { "scale-\(cluster.name)-\(cluster.metadata.generation)" }

  init(_ cluster: Cluster) {
    self.cluster = cluster
    var pools = cluster.spec.pools
    if pools.isEmpty { pools = [Cluster.Pool(name: ClusterDefaults.poolName, replicas: 0)] }
    form = Form(
      [
        Field(
          "controlPlane", tr("Control plane"), .text(TextField("", limit: 3)),
          help: tr(
            "1, 3, 5 or 7. Members are added one at a time, each once the previous one is a voting etcd member."),
          standard: "\(cluster.spec.controlPlane.replicas)")
      ]
        + pools.enumerated().map { index, pool in
          Field(
            "pool\(index)", tr("Pool \(pool.name)"), .text(TextField("", limit: 10)),
            help: cluster.spec.has(.autoscaling)
              ? tr("Machines in the pool, or a range in which the cluster autoscaler chooses, such as 2..6.")
              : tr(
                "Machines in the pool. Scaling down drains, removes and resets the last ones and frees their hosts."),
            standard: pool.size.text)
        })
  }

  private var spec: Cluster.Spec? {
    guard let site, let control = Int(form.text(of: "controlPlane")) else { return nil }
    let names = cluster.spec.pools.isEmpty ? [ClusterDefaults.poolName] : cluster.spec.pools.map(\.name)
    var pools: [(name: String, size: PoolSize)] = []
    for (index, name) in names.enumerated() {
      guard let size = PoolSize(form.text(of: "pool\(index)")) else { return nil }
      // Do not add an empty pool to a cluster without pools.
      if size != 0 || !cluster.spec.pools.isEmpty { pools.append((name, size)) }
    }
    return cluster.spec.scaled(controlPlane: control, pools: pools, cluster, in: site)
  }

  mutating func refresh(_ surroundings: Surroundings) {
    guard let site = surroundings.site else { return }
    if let current = site.cluster(cluster.name), current.uid == cluster.uid,
      current.metadata.generation != cluster.metadata.generation, form.fields.allSatisfy({ $0.text == $0.standard })
    {
      let focused = form.focused?.id
      self = ScaleScreen(current)
      if let focused { form.focus(on: focused) }
    }
    let hadShortage = shortage > 0
    defer { if hadShortage { validate() } }
    free = site.capacity.free
    self.site = site.snapshot
    profile = site.profile(of: cluster.spec)
  }

  mutating func validate() {
    for field in form.fields {
      let isNumber = field.id == "controlPlane" ? Int(field.text) != nil : PoolSize(field.text) != nil
      form.setError(isNumber ? nil : tr("enter a number, 0 or more"), for: field.id)
    }
    guard let spec else { return }
    // New machines are added before old ones are removed, so hosts freed by scaling down cannot be used.
    let more = spec.machinesMore(than: cluster.spec)
    // Show the shortage at the last pool that grows.
    let growing = form.fields.last { (Int($0.text) ?? 0) > (Int($0.standard) ?? 0) }
    if usesHosts, more > free, let growing {
      let left = tr(free, one: "\(free) host free", other: "\(free) hosts free")
      form.setError(
        tr(more, one: "\(more) more machine needed, \(left)", other: "\(more) more machines needed, \(left)"),
        for: growing.id)
    }
    var paths = [("spec.controlPlane", "controlPlane")]
    for index in form.fields.indices.dropLast() { paths.append(("spec.pools[\(index)]", "pool\(index)")) }
    let errors = ClusterValidation.check(name: cluster.name, spec: spec, insteadOf: cluster.spec, profile: profile)
    _ = FieldPaths(fields: paths).show(errors.map { EaselErrorText(path: $0.field ?? "", text: $0.message) }, on: &form)
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "form.clear" { return startOver() }
    guard action == "form.next" else { return [] }
    validate()
    if let wrong = form.fields.first(where: { $0.error != nil }) {
      form.focus(on: wrong.id)
      return [.say("\(wrong.label): \(wrong.error ?? "")", isProblem: true)] + offerHosts(surroundings)
    }
    guard let spec else { return [] }
    guard spec != cluster.spec else { return [.say(tr("nothing has changed"), isProblem: false)] }
    var intent = Intent.changeCluster(name: cluster.name, spec: spec, expecting: cluster.metadata.generation)
    if let site = surroundings.site { intent = intent.onto(site, from: cluster.spec) }
    return [.open(PlanScreen(intent, title: title, confirm: tr("Scale"), tab: .clusters))]
  }

  /// The number of hosts that the site lacks for these sizes.
  private var shortage: Int { usesHosts ? max(0, (spec?.machinesMore(than: cluster.spec) ?? 0) - free) : 0 }

  /// Asks whether to add hosts, if only they are missing. Simulated ones are added without leaving the form.
  private func offerHosts(_ surroundings: Surroundings) -> [Request] {
    let count = shortage
    guard (1...Self.maxOfferedHosts).contains(count), let site, let spec,
      surroundings.missingRole(for: "host.add") == nil,
      ClusterValidation.check(name: cluster.name, spec: spec, insteadOf: cluster.spec, profile: profile).isEmpty
    else { return [] }
    let title = tr(count, one: "\(count) more host is needed", other: "\(count) more hosts are needed")
    guard site.site.spec.simulation != nil else {
      let body = [[Span(tr("Add a host, then scale \(cluster.name) again."))], []]
      return [.ask(Dialog(title, body: body, confirm: tr("Add a host")), [.replace(AddHostScreen())])]
    }
    let hosts = site.newSimulatedHosts(count)
    let names = abridged(hosts.map(\.name))
    let command = "easel host add " + hosts.map(\.name).joined(separator: " ")
    let changes = Changes(hosts.map { .addHost(name: $0.name, spec: $0.spec, labels: [:]) })
    let add = Request.send(SubmitChanges(changes)) { result in
      .done(result.map { _ in tr("adding \(names); continue when enough hosts are free") }, command: command)
    }
    let body = [[Span(tr("Add \(names) to the simulated site, and return to this form."))], []]
    return [.ask(Dialog(title, body: body, confirm: tr("Add")), [add])]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    switch reply {
    case .done(.success(let message), _): [.say(message, isProblem: false)]
    case .done(.failure(let error), _): [.say(error.message, isProblem: true)]
    default: []
    }
  }

  private var usesHosts: Bool { cluster.spec.has(.hosts) }

  private var head: [Span] {
    let question = Span(tr("How many machines should \(cluster.name) have? "), .heading)
    if usesHosts, free == 0 { return [question, Span(tr("0 hosts free; more can be added next"), .muted)] }
    return usesHosts
      ? [question, Span(tr(free, one: "\(free) host free", other: "\(free) hosts free"), .muted)] : [question]
  }

  var plainIntro: String? {
    let now = form.fields.map { "\($0.label) \($0.standard)" }.joined(separator: ", ")
    return head.plainText + tr("; now: \(now)")
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    canvas.spans(head, x: 1)
    form.draw(on: canvas.part(Rect(x: 1, y: 2, width: canvas.width - 2, height: canvas.height - 2)))
  }
}

extension Cluster.Spec {
  /// The number of new machines, regardless of removals.
  fileprivate func machinesMore(than old: Cluster.Spec) -> Int {
    let before = Dictionary(old.pools.map { ($0.name, $0.replicas) }, uniquingKeysWith: { first, _ in first })
    return pools.reduce(max(0, controlPlane.replicas - old.controlPlane.replicas)) {
      $0 + max(0, $1.replicas - (before[$1.name] ?? 0))
    }
  }
}
