import EaselAppliance
import EaselConsole
import EaselContent
import EaselFleet
import EaselModel
import EaselPlans
import EaselSiteAPI
import EaselTerminal

/// Finds the current values and the choices for the console's forms.
extension EmbeddedCommandLine {
  struct Outdated: Error {
    let current: [String: [String]]
  }

  /// A longer list helps nobody, and any other name can still be typed.
  private static let suggestionLimit = 200

  func knownValues(of command: Command, subject: String?, in site: SiteSnapshot) -> KnownValues {
    var known = KnownValues()
    known.current = currentValues(of: command.name, subject: subject ?? "", in: site)
    if command.name == "site set", site.site.spec.givenAutomation == nil {
      var spec = site.site.spec
      spec.automation = .standard
      for setting in SiteSetting.all where setting.get(spec) != known.current[setting.name] {
        known.proposed[setting.name] = setting.get(spec)
      }
    }
    if command.name == "adopt cluster", site.site.spec.simulation != nil {
      // Such a site finds a cluster behind any new name.
      let name = (1...).lazy.map { "legacy-\($0)" }.first { site.clusters.first(named: $0) == nil } ?? ""
      known.proposed = ["NAME": [name], "via": ["\(name)-cp"]]
    }
    for definition in rootCommand.command(at: command.path)?.valueDefinitions ?? [] {
      // The name of something new is none of those that exist.
      if definition is ArgumentDefinition, command.path.contains(where: ["create", "add", "init"].contains) {
        continue
      }
      known.suggestions[definition.name] = suggestions(for: definition, subject: subject ?? "", in: site)
    }
    return known
  }

  /// A form sends the whole value of a setting, so it would undo what someone else has made of it.
  func requireUnchanged(_ replaced: ReplacedValues) throws {
    var current = lookUpValues(of: replaced.command, subject: replaced.subject).current
    if site.fleet == nil {
      let snapshot = try site.send(GetSnapshot()).snapshot
      current.merge(currentValues(of: replaced.command.name, subject: replaced.subject ?? "", in: snapshot)) { $1 }
    }
    if replaced.values.contains(where: { current[$0.key] != $0.value }) { throw Outdated(current: current) }
  }

  private func currentValues(of verb: String, subject: String, in site: SiteSnapshot) -> [String: [String]] {
    switch verb {
    case "site set":
      let spec = site.site.spec
      var values = Dictionary(uniqueKeysWithValues: SiteSetting.all.map { ($0.name, $0.get(spec)) })
      values["content"] = list(spec.contentDirectory)
      values["keep-operations"] = [String(spec.history.operations)]
      values["keep-days"] = [String(spec.history.days)]
      values["downloads"] = [spec.downloads.rawValue]
      values["backup-every"] = [String(spec.backupHours)]
      return values
    case "set cluster":
      guard let cluster = site.clusters.first(named: subject) else { return [:] }
      let maintenance = cluster.spec.maintenance
      return [
        "window": maintenance.windows?.map(\.description) ?? [], "time-zone": list(maintenance.timeZone),
        "patch-command": list(maintenance.patchCommand), "check-pods": [maintenance.checkPods == false ? "off" : "on"],
        "label": labelTexts([cluster.metadata.labels]),
      ]
    case "adopt cluster":
      return currentValues(of: "set cluster", subject: subject, in: site).filter { $0.key == "check-pods" }
    case "fleet mode": return site.membership.map { ["MODE": [$0.spec.mode.rawValue]] } ?? [:]
    default: return [:]
    }
  }

  private func suggestions(for definition: any ValueDefinition, subject: String, in site: SiteSnapshot) -> [Option] {
    switch (definition.source, definition.completes) {
    case (.words(let words)?, _): return options(words)
    case (.labels?, _):
      return options(labelTexts(site.clusters.map(\.metadata.labels) + site.hosts.map(\.metadata.labels)))
    case (_, .types): return options(Kind.plurals)
    case (_, .volumeBackups):
      guard let volume = site.volumes.first(where: { $0.name == subject }) else { return [] }
      return site.backups(of: volume.status, in: volume.spec.cluster.uid).map {
        Option($0.name, $0.name, detail: "\(site.now.seconds(since: $0.spec.takenAt).asDuration) ago")
      }
    case (_, let completes):
      let kind = completes == .named ? try? Kind(word: subject) : Kind(completes)
      let names = kind?.objects(in: site).map(\.name) ?? []
      return options(kind == .operation ? names.reversed() : names)
    }
  }

  func lookUpValues(of command: Command, subject: String?) -> KnownValues {
    var known = KnownValues()
    let fleet = site.fleet.flatMap { try? Fleet($0) }
    let view = try? fleet?.view()
    let sites = view?.sites ?? []
    for definition in rootCommand.command(at: command.path)?.valueDefinitions ?? [] {
      switch definition.source {
      case .fleetSites?: known.suggestions[definition.name] = options(sites.map(\.name))
      case .labels? where fleet != nil: known.suggestions[definition.name] = options(labelTexts(sites.map(\.labels)))
      case let source?: known.suggestions[definition.name] = try? lookUp(source, in: fleet)
      case nil: break
      }
    }
    if command.name == "fleet notify", let fleet {
      known.current = ["to": FleetNotifier(fleet).receivers.map(\.description)]
    } else if command.name == "fleet rollout", let fleet, let view {
      known.suggestions["version"] = fleet.upgradeVersions(in: view).map {
        Option(
          $0.version, $0.version, detail: $0.isStored ? tr("in the fleet's content") : tr("its newest patch release"))
      }
      known.suggestions["profile"] = try? options(fleet.profiles(in: view))
      known.suggestions["easel"] = options(fleet.easelReleases)
    } else if command.name == "fleet set", let member = sites.first(where: { $0.name == subject }) {
      known.current = ["label": labelTexts([member.labels]), "ssh": list(member.ssh)]
    }
    return known
  }

  /// Nil for a source that a snapshot has.
  private func lookUp(_ source: FormField.Source, in fleet: Fleet?) throws -> [Option]? {
    var fleetContent: ContentIndex? {
      get throws { try fleet.map { try ContentDirectory(path: $0.contentFolder).index } }
    }
    switch source {
    case .versions:
      let versions =
        try fleetContent?.releases?.compactMap { KubernetesVersion($0.version) } ?? site.send(ListVersions()).kubernetes
      return options(Set(versions).sorted(by: >).map(\.description))
    case .images:
      return try options((fleetContent?.osImages ?? site.send(ListVersions()).images).map(\.reference.description))
    case .packs: return try PackLibrary.installed().packs.map { Option($0.name, $0.name, detail: $0.description) }
    case .invitations: return try options(site.send(ListInvitations()).map(\.id))
    case .pendingHosts:
      return try options(site.send(ListInvitations()).pending(in: site.send(GetSnapshot()).snapshot).map(\.name))
    case .trustedKeys: return try options(site.send(GetContentSettings()).trust.keys.map(\.name))
    case .trustedHosts: return try options(site.send(GetContentSettings()).trust.sources ?? [])
    case .copyTargets:
      let sticks = site.url == nil ? (try? Sticks.list()) ?? [] : []
      // Simulated hosts store no files.
      let isSimulated = (try? site.send(GetSnapshot()))?.snapshot.site.spec.simulation != nil
      return options(sticks.map { "stick:\($0.label)".shellWord })
        + (isSimulated ? [] : [Option("control-planes", "The control planes of its clusters")])
    case .labels, .fleetSites, .words: return nil
    }
  }

  private func options(_ names: [String]) -> [Option] { names.prefix(Self.suggestionLimit).map { Option($0, $0) } }
  private func list(_ value: String?) -> [String] { value.map { [$0] } ?? [] }
  private func labelTexts(_ labels: [[String: String]]) -> [String] {
    Set(labels.joined().map { "\($0.key)=\($0.value)" }).sorted()
  }
}
