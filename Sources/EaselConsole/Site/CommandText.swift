internal import EaselEngine
internal import EaselModel

/// The equivalent command for a change, for the command log.
enum CommandText {
  static func text(_ changes: ChangeSet, site: SiteSnapshot?, definition: (Cluster) -> String) -> String {
    if let file = changes.file { return "easel apply -f \(file.shellWord)" }
    // One command starts all operations of a rollout.
    if case .rollOut? = changes.intents.first?.unscheduled {
      return text(changes.intents[0], site: site, definition: definition)
    }
    return changes.intents.map { intent in
      let secrets = changes.secrets.values.flatMap(\.keys).sorted().map { " --set-file \($0)=-" }.joined()
      return text(intent, site: site, definition: definition) + secrets
    }.joined(separator: "\n")
  }

  /// - Parameter definition: a cluster in the format of `easel apply`, for changes without options; it is added to the
  ///   command as a here-document.
  static func text(_ intent: Intent, site: SiteSnapshot?, definition: (Cluster) -> String) -> String {
    switch intent {
    case .createCluster(let name, let spec, let labels):
      needsFile(spec) || !labels.isEmpty
        ? apply(Metadata(name: name, uid: "", createdAt: .zero, labels: labels), spec, definition)
        : "easel create cluster \(name)" + create(spec)
    case .changeCluster(let name, let spec, _, let deleteData):
      if let old = site?.clusters.first(named: name) {
        options(from: old.spec, to: spec).map {
          "easel \($0.verb) cluster \(name)\($0.options)" + deleteData.map { " --delete-data \($0)" }.joined()
        }
          ?? apply(old.metadata, spec, definition)
      } else {
        apply(Metadata(name: name, uid: "", createdAt: .zero), spec, definition)
      }
    case .removeMachine(_, let machine): "easel remove machine \(machine)"
    case .setLabels(let name, let labels, _):
      "easel set cluster \(name)"
        + (labels.isEmpty ? ["none"] : labels.map { "\($0)=\($1)" }.sorted()).map { " --label \($0.shellWord)" }
        .joined()
    case .deleteCluster(let name): "easel delete cluster \(name)"
    case .run(let verb, let cluster, let machine, let arguments): run(verb, on: machine ?? cluster, arguments)
    case .addHost(let name, let spec, _) where spec.tunnel != nil:
      "easel host accept \(name) --fingerprint \(spec.hostKey ?? "")"
    case .addHost(let name, let spec, _): "easel host add \(name)" + host(spec)
    case .removeHost(let name, let force): "easel host remove \(name)" + (force ? " --force" : "")
    case .adoptCluster(let adoption):
      "easel adopt cluster \(adoption.cluster.name)"
        + adoption.cluster.members.filter { $0.role == .controlPlane }.map { " --via \($0.host.name)" }.joined()
    case .adoptObjects(let adoption):
      "easel adopt cluster \(adoption.name)"
        + (adoption.managesItself
          ? " --kubeconfig FILE" : " --management \(adoption.spec.infrastructure?.management ?? "NAME")")
    case .adoptHost(let name, let spec, _, _): "easel adopt host \(name)" + host(spec)
    case .forgetCluster(let name): "easel forget cluster \(name)"
    case .setContent(let folder): "easel site set --content \(folder.shellWord)"
    case .setDownloads(let downloads): "easel site set --downloads \(downloads.rawValue)"
    case .setHistory(let operations, let days):
      "easel site set" + (operations.map { " --keep-operations \($0)" } ?? "")
        + (days.map { " --keep-days \($0)" } ?? "")
    case .setBackupInterval(let hours): "easel site set --backup-every \(hours)"
    case .configureSite(let spec, _):
      (["easel site set"]
        + SiteSetting.options(from: site?.site.spec ?? Site.Spec(), to: site?.site.stored(spec) ?? spec)).joined(
          separator: " ")
    case .changeAddresses(let specs):
      "easel host set " + specs.keys.sorted().joined(separator: " ")
        + specs.sorted { $0.key < $1.key }.map { " --address \($0.value.address)" }.joined()
    case .setSiteKey(let host, let on): "easel host key \(on ? "install" : "revoke") \(host)"
    case .setHostKey(let host, let key): "easel host trust \(host) --host-key \(key)"
    case .setMaintenance(let host, let on): "easel host maintenance \(host) \(on ? "on" : "off")"
    case .host(let action, let names):
      switch action {
      case .reboot, .shutDown, .reset, .powerOn, .powerOff, .upgrade, .installPackages:
        "easel host \(action == .shutDown ? "shutdown" : action.rawValue) \(names.joined(separator: " "))"
      case .factoryReset: "easel host reset \(names.joined(separator: " ")) --factory"
      case .cordon, .uncordon, .drain: "easel \(action.rawValue) \(machines(names, site))"
      }
    case .importProfile: "easel apply -f DIR"
    case .rollOut(let profile, let cluster, _, let wave):
      "easel rollout profile \(profile.text)"
        + (wave?.labels?.map { " --wave \($0.shellWord)" }.joined() ?? " --first \(cluster)")
        + (wave.flatMap { $0.maxFailures > 0 ? " --max-failures \($0.maxFailures)" : nil } ?? "")
    case .deleteProfile(let name): "easel delete profile \(name)"
    case .addAccount(let name, let spec): "easel account add \(name) --environment \(spec.environment)"
    case .removeAccount(let name): "easel account remove \(name)"
    case .addManagement(let name, _): "easel management init \(name) --kubeconfig FILE"
    case .removeManagement(let name): "easel management remove \(name)"
    case .setKubeconfig(let name): "easel kubeconfig \(name) --import FILE"
    case .retry(let operation, let step, let item): "easel retry \(operation)" + part(step, item)
    case .skip(let operation, let step, let item): "easel skip \(operation)" + part(step, item)
    case .abort(let operation): "easel abort \(operation)"
    case .approve(let operation): "easel approve \(operation)"
    case .scheduled(let change, let schedule):
      text(change, site: site, definition: definition) + " --at \(schedule.rawValue)"
    }
  }

  private static func run(_ verb: Operation.Verb, on subject: String, _ arguments: [String: String]) -> String {
    let path = WorkflowCommand.of(verb)?.path.joined(separator: " ") ?? verb.words
    let flags = WorkflowCommand.of(verb)?.flags.map(\.name) ?? []
    let options = arguments.filter { !ItemChoice.keys.contains($0.key) }.sorted { $0.key < $1.key }.map {
      flags.contains($0.key) ? " --\($0.key)" : " --\($0.key) \($0.value.shellWord)"
    }
    return "easel \(path) \(subject)\(options.joined())\(ItemChoice(arguments).options)"
  }

  /// The machines on the hosts, as used by the verbs for nodes.
  private static func machines(_ hosts: [String], _ site: SiteSnapshot?) -> String {
    hosts.map { name in site?.hosts.first(named: name)?.status.machine ?? name }.joined(separator: " ")
  }

  private static func part(_ step: String?, _ item: String?) -> String {
    (step.map { " --step \($0)" } ?? "") + (item.map { " --item \($0)" } ?? "")
  }

  /// Labels, taints and rollout of pools have no options, nor have all settings.
  private static func needsFile(_ spec: Cluster.Spec) -> Bool {
    !spec.settings.isEmpty
      || spec.pools.contains { !$0.labels.isEmpty || !$0.taints.isEmpty || $0.rollout != spec.defaultRollout }
  }

  private static func create(_ spec: Cluster.Spec) -> String {
    var text = spec.image.map { " --mode appliance --image \($0)" } ?? " --version \(spec.kubernetesVersion)"
    text += " --control-plane \(spec.controlPlane.replicas)"
    for pool in spec.pools { text += self.pool(pool) }
    if !spec.controlPlane.hosts.isEmpty {
      text += " --control-plane-hosts \(spec.controlPlane.hosts.joined(separator: ","))"
    }
    for pool in spec.pools where !pool.hosts.isEmpty {
      let hosts = pool.hosts.joined(separator: ",")
      text += pool.name == "workers" ? " --worker-hosts \(hosts)" : " --pool-hosts \(pool.name)=\(hosts)"
    }
    let standard = Cluster.Network()
    if spec.network.podCIDR != standard.podCIDR { text += " --pod-cidr \(spec.network.podCIDR)" }
    if spec.network.serviceCIDR != standard.serviceCIDR { text += " --service-cidr \(spec.network.serviceCIDR)" }
    if let endpoint = spec.controlPlane.endpoint { text += " --endpoint \(endpoint)" }
    if let address = spec.controlPlane.virtualIP { text += " --virtual-ip \(address.shellWord)" }
    if let isSchedulable = spec.controlPlane.schedulable { text += " --schedulable \(isSchedulable)" }
    if spec.profile.name != Profile.builtInName { text += " --profile \(spec.profile.text)" }
    text += spec.addOnProfiles.map { " --addon-profile \($0.text)" }.joined()
    if let place = spec.infrastructure {
      text +=
        " --environment \(place.environment) --account \(place.account)"
        + (place.management.map { " --management \($0)" } ?? "") + values(place.values, since: [:])
    }
    return text + values(spec.variables, since: [:])
  }

  private static func values(_ new: [String: String], since old: [String: String]) -> String {
    new.sorted { $0.key < $1.key }.filter { old[$0.key] != $0.value }
      .map { " --set \("\($0.key)=\($0.value)".shellWord)" }.joined()
  }

  private static func pool(_ pool: Cluster.Pool) -> String {
    pool.name == "workers" ? " --workers \(pool.size.text)" : " --pool \(pool.name)=\(pool.size.text)"
  }

  /// The command includes the definition on standard input, so it needs `--yes`.
  private static func apply(
    _ metadata: Metadata, _ spec: Cluster.Spec, _ definition: (Cluster) -> String
  ) -> String {
    let text = definition(Cluster(metadata: metadata, spec: spec))
    var end = "EOF"
    while text.split(whereSeparator: \.isNewline).contains(where: { $0 == end }) { end += "F" }
    return "easel apply -f - --yes <<'\(end)'\n\(text)\(text.hasSuffix("\n") ? "" : "\n")\(end)"
  }

  /// The command for a change; nil if there are no options for it.
  private static func options(from old: Cluster.Spec, to new: Cluster.Spec) -> (verb: String, options: String)? {
    var probe = old
    if new.infrastructure?.paused != old.infrastructure?.paused {
      probe.infrastructure?.paused = new.infrastructure?.paused
      return probe == new ? (new.infrastructure?.paused == true ? "pause" : "resume", "") : nil
    }
    if new.profiles != old.profiles || new.variables != old.variables {
      (probe.profile, probe.variables) = (new.profile, new.variables)
      var profile = new.profile == old.profile ? "" : " --profile \(new.profile.text)"
      for reference in new.addOnProfiles where !old.addOnProfiles.contains(reference) {
        probe.addOnProfiles.include(reference)
        profile += " --addon-profile \(reference.text)"
      }
      for name in old.addOnProfiles.map(\.name) where !new.addOnProfiles.contains(where: { $0.name == name }) {
        probe.addOnProfiles.removeAll { $0.name == name }
        profile += " --remove-addon-profile \(name)"
      }
      return probe == new ? ("upgrade", profile + values(new.variables, since: old.variables)) : nil
    }
    if let image = new.image, image != old.image {
      (probe.image, probe.kubernetesVersion) = (image, new.kubernetesVersion)
      return probe == new ? ("upgrade", " --image \(image)") : nil
    }
    if new.kubernetesVersion != old.kubernetesVersion {
      probe.kubernetesVersion = new.kubernetesVersion
      return probe == new ? ("upgrade", " --version \(new.kubernetesVersion)") : nil
    }
    probe.controlPlane.replicas = new.controlPlane.replicas
    var text = ""
    if new.controlPlane.replicas != old.controlPlane.replicas {
      text += " --control-plane \(new.controlPlane.replicas)"
    }
    for pool in new.pools {
      guard let place = probe.pools.firstIndex(where: { $0.name == pool.name }) else {
        probe.pools.append(old.newPool(pool.name, size: pool.size))
        text += self.pool(pool)
        continue
      }
      if probe.pools[place].size != pool.size { text += self.pool(pool) }
      probe.pools[place].size = pool.size
    }
    for pool in old.pools where !new.pools.contains(where: { $0.name == pool.name }) {
      probe.pools.removeAll { $0.name == pool.name }
      text += " --pool \(pool.name)=0"
    }
    return probe == new && !text.isEmpty ? ("scale", text) : nil
  }

  private static func host(_ spec: Host.Spec) -> String {
    switch spec.transport {
    case .local: return " --local"
    case .simulated: return " --address \(spec.address)"
    case .ssh:
      return " --address \(spec.address)" + (spec.sshHost.map { " --ssh-host \($0)" } ?? "")
        + (spec.user.map { " --user \($0)" } ?? "")
        + (spec.port.map { " --port \($0)" } ?? "") + (spec.hostKey.map { " --host-key \($0)" } ?? "")
        + (spec.privilege == .sudoPassword ? " --ask-sudo-password" : "")
    }
  }
}
