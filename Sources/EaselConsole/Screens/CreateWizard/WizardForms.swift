internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Converts between the wizard's draft and its forms.
enum WizardForms {
  static let basics = 1
  /// The page of the first pool; each additional pool has its own.
  static let firstPool = 4

  static func titles(_ draft: WizardDraft, _ site: SiteSnapshot?) -> [String] {
    [tr("Name and place"), tr("Basics"), tr("Network"), tr("Control plane"), tr("Workers")]
      + draft.pools.indices.dropFirst().map { tr("Pool \($0 + 1)") }
      + (variables(draft, site).isEmpty ? [] : [tr("Variables")])
      + (draft.environment.isUsed ? [tr("Machines")] : [])
  }

  /// The page with the environment's fields.
  private static func environment(_ draft: WizardDraft, _ site: SiteSnapshot?) -> Int {
    firstPool + draft.pools.count + (variables(draft, site).isEmpty ? 0 : 1)
  }

  /// What the profile lets each cluster fill in, on the last page.
  private static func variables(_ draft: WizardDraft, _ site: SiteSnapshot?) -> [Profile.Variable] {
    // The profile `edge` asks nothing. Its range of addresses is set when a cluster needs one.
    let variables = draft.stored(site)?.spec.variables ?? []
    return variables.allSatisfy { $0.format == .addressRange && !$0.required } ? [] : variables
  }

  /// The fields of the current page for its errors.
  static func paths(_ draft: WizardDraft, _ site: SiteSnapshot?) -> FieldPaths {
    let pool = draft.step - firstPool
    if pool < 0 { return paths }
    if draft.step >= environment(draft, site) { return draft.environment.paths() }
    return pool < draft.pools.count ? paths(pool: pool) : VariableFields.paths(variables(draft, site))
  }

  private static let paths = FieldPaths(
    fields: [
      ("metadata.name", "name"), ("spec.profile", "profile"), ("spec.kubernetesVersion", "version"),
      ("spec.network.podCIDR", "podCIDR"), ("spec.network.serviceCIDR", "serviceCIDR"),
      ("spec.controlPlane.endpoint", "endpoint"), ("spec.controlPlane.hosts", "controlHosts"),
      ("spec.controlPlane.replicas", "controlPlane"), ("spec.controlPlane.virtualIP", "virtualIP"),
      (AddOnProfileField.path, AddOnProfileField.id), ("metadata.labels", "clusterLabels"),
    ] + WizardSettings.paths)

  /// The fields of a pool's page for its errors.
  private static func paths(pool index: Int) -> FieldPaths {
    let path = "spec.pools[\(index)]"
    return FieldPaths(fields: [
      ("\(path).name", "pool"), ("\(path).hosts", "workerHosts"), ("\(path).labels", "labels"),
      ("\(path).taints", "taints"), ("\(path).rollout.maxUnavailable", "maxUnavailable"),
      ("\(path).rollout.drainTimeoutSeconds", "drainSeconds"), (path, "workers"),
    ])
  }

  /// The page that contains a path.
  static func step(of path: String, _ draft: WizardDraft, _ site: SiteSnapshot?) -> Int {
    if path.hasPrefix("metadata.name"), draft.isNamedFirst == true { return 0 }
    if path.hasPrefix("spec.infrastructure") { return environment(draft, site) }
    if path.hasPrefix("spec.variables") { return firstPool + draft.pools.count }
    if path.hasPrefix("spec.network") || path.hasPrefix("spec.controlPlane.endpoint") { return 2 }
    if path.hasPrefix("spec.controlPlane.virtualIP") || path.hasPrefix("spec.settings") { return 2 }
    if path.hasPrefix("spec.controlPlane") { return 3 }
    guard path.hasPrefix("spec.pools") else { return basics }
    let index = path.dropFirst("spec.pools[".count).prefix { $0.isNumber }
    return firstPool + (Int(index) ?? 0)
  }

  static func form(_ draft: WizardDraft, _ offer: VersionOffer, site: SiteSnapshot?) -> Form {
    switch draft.step {
    case 0: Form([nameField(draft), draft.environment.place(site)])
    case basics: basicsForm(draft, offer, site)
    case 2: network(draft)
    case 3: controlPlane(draft, site)
    case environment(draft, site): Form(draft.environment.fields(site))
    case firstPool + draft.pools.count:
      Form(VariableFields.fields(variables(draft, site), values: draft.variables, secrets: draft.secrets.values))
    default: workers(draft, min(draft.step - firstPool, draft.pools.count - 1), site)
    }
  }

  private static func nameField(_ draft: WizardDraft) -> Field {
    Field(
      "name", tr("Name"), .text(TextField(draft.name, limit: 60)),
      help: tr("The cluster's name. Machine names and the endpoint are derived from it."),
      placeholder: "edge-1", isPermanent: true)
  }

  private static func basicsForm(_ draft: WizardDraft, _ offer: VersionOffer, _ site: SiteSnapshot?) -> Form {
    let builtIn = draft.environment.builtInProfile
    let stored = (site?.profiles ?? []).sorted(by: ProfileRow.precedes).filter { $0.reference != builtIn?.reference }
    // A cloud has its own storage and load balancers.
    let edge = draft.environment.isUsed ? [] : stored.filter { $0.stack == Profile.edge.name }
    let profiles = (edge + stored.filter { $0.stack != Profile.edge.name })
      .map {
        profile in
        if profile.reference == Profile.edge, profile.spec.addOns.contains(where: { $0.onlyIf != nil }) {
          return Option(profile.name, profile.stack, detail: tr("with storage, ingress and metrics"))
        }
        if let builtIn, profile.name == Profile.builtInName {
          return Option(profile.name, builtIn.reference.name, detail: builtIn.packs.joined(separator: ", "))
        }
        return profile.name == profile.stack
          ? Option(
            profile.name, profile.name, detail: tr("\(profile.spec.version), Kubernetes \(profile.kubernetesWords)"))
          : Option(
            profile.name, "\(profile.stack) \(profile.spec.version)",
            detail: tr("Kubernetes \(profile.kubernetesWords)"))
      }
    let chosen = draft.stored(site)?.name ?? draft.profile
    let fields = [

      Field(
        "profile", tr("Profile"), .choice(Choice(profiles, chosen: [chosen])),
        help: tr("The stack of layers on top of Kubernetes, and the Kubernetes versions that it supports.")),
      Field(
        "version", tr("Kubernetes "), versions(draft, offer, site),
        help: tr("Later upgrades go one minor version at a time; a downgrade is not possible."), placeholder: "v1.31.4"),
    ]
    let addOns = site.flatMap {
      AddOnProfileField.field(Objects($0.profiles.filter { $0.reference != Profile.edge }), chosen: draft.addOns($0))
    }
    let labels = Field(
      "clusterLabels", tr("Labels"), .text(TextField(draft.labels ?? "", limit: 400)),
      help: tr("Optional. Labels of the cluster itself, such as site=plant-7. Separate them with commas."))
    let name = draft.isNamedFirst == true ? [] : [nameField(draft)]
    return Form(name + fields + [addOns, labels].compactMap(\.self))
  }

  /// A list of the known versions; a text field if there are none.
  static func versions(_ draft: WizardDraft, _ offer: VersionOffer, _ site: SiteSnapshot?) -> FieldValue {
    if let image = draft.image(site) {
      let version = image.kubernetesVersion.description
      return .choice(
        Choice(
          [Option(version, version, detail: tr("in the boxes' image \(image.reference.description)"))],
          chosen: [version]))
    }
    var versions = Set(offer.catalog.all.filter { draft.environment.supportedMinors?.contains($0) ?? true })
    if let proposed = draft.proposedVersion(offer.catalog, site) { versions.insert(proposed) }
    if versions.isEmpty { return .text(TextField(draft.version, limit: 40)) }
    return .choice(Choice(versions.sorted(by: >).map { offer.option($0) }, chosen: [draft.version]))
  }

  private static func network(_ draft: WizardDraft) -> Form {
    let fields = [
      Field(
        "podCIDR", tr("Pod network"), .text(TextField(draft.podCIDR, limit: 60)),
        help:
          tr(
            """
            Pod addresses, a /24 for each machine. \
            It must not overlap the hosts' networks or the service network.
            """),
        standard: Cluster.Network().podCIDR, isPermanent: true),
      Field(
        "serviceCIDR", tr("Service network"), .text(TextField(draft.serviceCIDR, limit: 60)),
        help: tr("Service addresses. They are used only inside the cluster."), standard: Cluster.Network().serviceCIDR,
        isPermanent: true),
      Field(
        "endpoint", tr("Endpoint"), .text(TextField(draft.endpoint, limit: 260)),
        help:
          tr(
            """
            host:port of a load balancer in front of the API servers. \
            If empty, Easel manages a name in /etc/hosts on all members.
            """
          ),
        standard: "api.\(draft.name.isEmpty ? "NAME" : draft.name).easel.internal:6443", isPermanent: true),
      Field(
        "virtualIP", tr("Virtual IP"), .text(TextField(draft.virtualIP ?? "", limit: 60)),
        help: tr(
          "Optional. A free address of the control planes' subnet: the API responds there when any one of them fails.")),
    ]
    // An environment provides the endpoint.
    return Form(
      draft.environment.isUsed ? Array(fields.dropLast(2)) : fields + (draft.settings ?? WizardSettings()).fields)
  }

  private static func hosts(_ draft: WizardDraft, _ site: SiteSnapshot?, chosen: [String], without taken: [String])
    -> [Option]
  {
    guard let site else { return [] }
    let blocker = draft.blocker(members: taken, site)
    return site.hosts.filter { $0.status.cluster == nil || chosen.contains($0.name) }.map { host in
      let inventory = host.status.inventory.map {
        tr(
          $0.cpuCount, one: "\($0.cpuCount) core, \(Words.bytes($0.memoryBytes))",
          other: "\($0.cpuCount) cores, \(Words.bytes($0.memoryBytes))")
      }
      let reason = blocker(host) ?? (taken.contains(host.name) ? tr("chosen for the other role") : nil)
      return Option(host.name, host.name, detail: inventory ?? host.spec.address, disabledReason: reason)
    }
  }

  private static func controlPlane(_ draft: WizardDraft, _ site: SiteSnapshot?) -> Form {
    let isCloud = draft.environment.isUsed
    let free = isCloud ? Int.max : site?.freeHosts.count ?? 0
    let sizes = [
      ("1", tr("tolerates no failure; for testing")), ("3", tr("tolerates one failure")),
      ("5", tr("tolerates two failures")),
    ]
    let options = sizes.map { size, detail in
      Option(
        size, size, detail: detail,
        disabledReason: (Int(size) ?? 0) > free
          ? tr(free, one: "only \(free) host free", other: "only \(free) hosts free") : nil)
    }
    let fields = [
      Field(
        "controlPlane", tr("Machines "), .choice(Choice(options, chosen: [draft.controlPlane])),
        help: tr("An odd number, because etcd needs a majority of its members. It can be scaled later.")),
      Field(
        "controlHosts", tr("Hosts"),
        .choice(
          Choice(
            hosts(draft, site, chosen: draft.controlHosts, without: draft.pools.flatMap(\.hosts)),
            chosen: Set(draft.controlHosts), allowsSeveral: true)),
        help: tr("Preferred hosts. The rest are chosen by name from the free ones; the plan shows them."),
        keys: tr("Space marks.")),
    ]
    return Form(isCloud ? Array(fields.dropLast()) : fields)
  }

  private static func workers(_ draft: WizardDraft, _ index: Int, _ site: SiteSnapshot?) -> Form {
    let pool = draft.pools[index]
    let others = draft.pools.indices.filter { $0 != index }.flatMap { draft.pools[$0].hosts }
    let isLast = index == draft.pools.count - 1
    var fields = [
      Field(
        "pool", tr("Pool"), .text(TextField(pool.name, limit: 60)),
        help: tr("A group of workers with the same labels, taints and rollout."),
        standard: index == 0 ? WizardDraft.Pool().name : "pool-\(index + 1)"),
      Field(
        "workers", tr("Machines"), .text(TextField(pool.machines, limit: 10)),
        help: (index == 0
          ? tr("Number of workers. With 0, the control plane runs all workloads.")
          : tr("Number of workers. 0 removes this pool again."))
          + (draft.environment.isUsed ? tr(" In a range such as 2..6, the cluster autoscaler chooses.") : ""),
        standard: PoolSize(pool.machines) == nil ? "1" : pool.machines),
      Field(
        "workerHosts", tr("Hosts"),
        .choice(
          Choice(
            hosts(draft, site, chosen: pool.hosts, without: draft.controlHosts + others), chosen: Set(pool.hosts),
            allowsSeveral: true)),
        help: tr("Preferred hosts. The rest are chosen by name from the free ones."), keys: tr("Space marks.")),
      Field(
        "labels", tr("Labels"), .text(TextField(pool.labels, limit: 400)),
        help: tr("Node labels, for node selectors. Separate them with commas."),
        placeholder: tr("tier=web, zone=a")),
      Field(
        "taints", tr("Taints"), .text(TextField(pool.taints, limit: 400)),
        help: tr("Only pods that tolerate them are scheduled here. Effects: NoSchedule, PreferNoSchedule, NoExecute."),
        placeholder: "dedicated=web:NoSchedule"),
      Field(
        "maxUnavailable", tr("Max unavailable"), .text(TextField(pool.maxUnavailable, limit: 4)),
        help: tr("Rollout: how many machines of the pool may be unavailable at the same time during an upgrade."),
        standard: "\(draft.defaultMaxUnavailable)"),
      Field(
        "drainSeconds", tr("Drain timeout"), .text(TextField(pool.drainSeconds, limit: 6)),
        help: tr(
          "Seconds that draining one node may take before the operation reports that it is blocked."),
        standard: WizardDraft.Pool().drainSeconds),
    ]
    if draft.environment.isUsed { fields.removeAll { $0.id == "workerHosts" } }
    if isLast {
      fields.append(
        Field(
          "more", tr("Another pool"), .flag(false), help: tr("Yes adds another pool on the next page."),
          keys: tr("Space toggles it.")))
    }
    return Form(fields)
  }

  /// Copies the fields of a page into the draft.
  static func take(_ form: inout Form, into draft: inout WizardDraft, _ site: SiteSnapshot?) {
    if draft.step == 0 {
      draft.name = form.text(of: "name")
      draft.isNamedFirst = draft.name.isEmpty ? nil : true
    }
    if draft.step == 0 || draft.step >= environment(draft, site) {
      for field in form.fields { draft.environment.take(field) }
      if draft.environment.isUsed, draft.stored(site)?.stack == Profile.edge.name {
        draft.profile = Profile.builtInName
      }
      return
    }
    if draft.step == firstPool + draft.pools.count {
      return VariableFields.take(
        form, variables(draft, site), into: &draft.variables, secrets: &draft.secrets.values)
    }
    if draft.step == basics, let site {
      let addOns = AddOnProfileField.take(&form, site.profiles, after: draft.addOns(site))
      (draft.profile, draft.addOnProfiles) = (form.text(of: "profile"), addOns.isEmpty ? nil : addOns)
      let names = Set(variables(draft, site).map(\.name))
      draft.variables = draft.variables.filter { names.contains($0.key) }
      draft.secrets.values = draft.secrets.values.filter { names.contains($0.key) }
    }
    let index = min(max(0, draft.step - firstPool), draft.pools.count - 1)
    var pool = draft.pools[index]
    defer { draft.pools[index] = pool }
    for field in form.fields {
      let text = field.text
      let list = text.split(separator: ",").map(String.init)
      switch field.id {
      case "name": draft.name = text
      case "version": draft.version = text.asVersion
      case "clusterLabels": draft.labels = text.isEmpty ? nil : text
      case "podCIDR": draft.podCIDR = text
      case "serviceCIDR": draft.serviceCIDR = text
      case "endpoint": draft.endpoint = field.typed
      case "virtualIP": draft.virtualIP = text.isEmpty ? nil : text
      case "controlPlane": draft.controlPlane = text
      case "controlHosts": draft.controlHosts = list
      case "pool": pool.name = text
      case "workers": pool.machines = text
      case "workerHosts": pool.hosts = list
      case "labels": pool.labels = text
      case "taints": pool.taints = text
      case "maxUnavailable": pool.maxUnavailable = field.typed
      case "drainSeconds": pool.drainSeconds = text
      default:
        var settings = draft.settings ?? WizardSettings()
        settings.take(field)
        draft.settings = settings == WizardSettings() ? nil : settings
      }
    }
  }
}
