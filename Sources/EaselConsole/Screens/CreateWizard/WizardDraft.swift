internal import EaselContent
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal
import FoundationEssentials

/// The input for a new cluster, saved as a draft when the wizard is closed.
struct WizardDraft: Codable, Sendable, Hashable {
  static let key = "create-cluster"

  var step = 0
  var name = ""
  /// Set if the first step got the name. Otherwise the second step asks for it.
  var isNamedFirst: Bool?
  var profile = Profile.builtInName
  /// Nil for none.
  var addOnProfiles: [Cluster.ProfileReference]?
  var version = ""
  var podCIDR = Cluster.Network().podCIDR
  var serviceCIDR = Cluster.Network().serviceCIDR
  var endpoint = ""
  /// Nil for none.
  var virtualIP: String?
  var controlPlane = String(Cluster.ControlPlane().replicas)
  var controlHosts: [String] = []
  /// At least one.
  var pools = [Pool()]
  var environment: WizardEnvironment {
    get { place ?? WizardEnvironment() }
    set { place = newValue }
  }
  /// Nil in drafts of earlier versions.
  private var place: WizardEnvironment?
  /// Nil until something is typed.
  var settings: WizardSettings?
  /// `site=plant-7 tier=edge`
  var labels: String?
  /// The values of the profile's variables that are not the defaults.
  var variables: [String: String] = [:]
  /// Those of masked ones, which are not saved.
  var secrets = Unsaved()

  struct Unsaved: Codable, Sendable, Hashable {
    var values: [String: String] = [:]

    init() {}
    init(from decoder: any Decoder) throws {}
    func encode(to encoder: any Encoder) throws {
      var container = encoder.singleValueContainer()
      try container.encode([String: String]())
    }
  }

  /// A pool of workers, as typed.
  struct Pool: Codable, Sendable, Hashable {
    var name = ClusterDefaults.poolName
    var machines = "1"
    var hosts: [String] = []
    /// `tier=web, zone=a`
    var labels = ""
    /// `dedicated=web:NoSchedule`
    var taints = ""
    /// Empty for the default.
    var maxUnavailable = ""
    var drainSeconds = String(Cluster.Rollout().drainTimeoutSeconds)
  }

  init() {}

  init?(text: String?) {
    guard let text, let draft = try? WizardDraft(json: Array(text.utf8)) else { return nil }
    self = draft
  }

  var text: String {
    guard let data = try? JSONEncoder().encode(self) else { return "" }
    return String(decoding: data, as: UTF8.self)
  }

  /// Reads the credentials file of a new account, unless that was done.
  mutating func readCredentials(_ site: SiteSnapshot?, with files: any UserFiles, again: Bool = false) {
    // A draft without an environment stays as it is.
    if environment.isUsed { environment.readFile(site, with: files, again: again) }
  }

  var defaultMaxUnavailable: Int {
    Cluster.Spec(
      mode: environment.isUsed ? .controller : .agent, profile: .init(name: profile, version: ""),
      kubernetesVersion: KubernetesVersion(major: 0, minor: 0, patch: 0)
    ).defaultRollout.maxUnavailable
  }

  /// The definition of the cluster. Invalid versions and numbers become values that validation refuses.
  func spec(_ site: SiteSnapshot?) -> Cluster.Spec {
    let stored = stored(site)
    let pools = pools.compactMap { pool -> Cluster.Pool? in
      let size = PoolSize(pool.machines) ?? -1
      // A single pool without machines is left out.
      if self.pools.count == 1, size == 0, pool.hosts.isEmpty { return nil }
      return Cluster.Pool(
        name: pool.name, replicas: size.replicas, maxReplicas: size.maxReplicas,
        hosts: environment.isUsed ? [] : pool.hosts,
        labels: pool.labelPairs.pairs, taints: pool.taintList.taints,
        rollout: Cluster.Rollout(
          maxUnavailable: pool.maxUnavailable.isEmpty ? defaultMaxUnavailable : Int(pool.maxUnavailable) ?? -1,
          drainTimeoutSeconds: Int(pool.drainSeconds) ?? -1))
    }
    var request = ClusterRequest(
      profile: stored?.reference ?? Cluster.ProfileReference(name: profile, version: ""),
      version: KubernetesVersion(version) ?? KubernetesVersion(major: 0, minor: 0, patch: 0))
    (request.podCIDR, request.serviceCIDR) = (podCIDR, serviceCIDR)
    request.controlPlaneReplicas = Int(controlPlane) ?? -1
    (request.pools, request.variables) = (pools, variables)
    request.infrastructure = environment.infrastructure(site)
    // With an environment, the wizard hides the fields for hosts and the endpoint.
    if !environment.isUsed {
      request.controlPlaneHosts = controlHosts
      request.endpoint = endpoint.isEmpty ? nil : endpoint
      request.virtualIP = virtualIP
      request.image = image(site)
    }
    var spec = request.spec
    spec.addOnProfiles = addOns(site)
    if let settings, !environment.isUsed { spec.settings = settings.result.settings }
    return spec
  }

  /// Set if the cluster can only be one of boxes.
  func image(_ site: SiteSnapshot?) -> OSImage? {
    let named = controlHosts + pools.flatMap(\.hosts)
    guard let site, !environment.isUsed, site.hasOnlyBoxes(among: named) else { return nil }
    let layer = stored(site)?.spec.osImage
    return site.osImages(with: []).first { $0.reference == layer } ?? site.installedImage(on: named)
  }

  /// The chosen add-on profiles that the site still has.
  func addOns(_ site: SiteSnapshot?) -> [Cluster.ProfileReference] {
    (addOnProfiles ?? []).filter { site?.profiles.first($0) != nil }
  }

  /// The chosen profile, with the layers and variables of the add-on profiles.
  func stored(_ site: SiteSnapshot?) -> Profile? {
    site?.profiles.first(meaning: profile).flatMap { site?.profiles.composed($0.reference, addOns(site)) }
  }

  /// Nil if no known version fits the chosen profile.
  func proposedVersion(_ catalog: VersionCatalog, _ site: SiteSnapshot?) -> KubernetesVersion? {
    image(site)?.kubernetesVersion
      ?? catalog.proposal(
        allowed: site?.profiles.minors(allowedBy: spec(site).profiles, within: environment.supportedMinors)
      ).version
  }

  private var labelPairs: (pairs: [String: String], wrong: [String]) { Pool(labels: labels ?? "").labelPairs }

  func changes(_ site: SiteSnapshot?) -> ChangeSet {
    var changes = ChangeSet(.createCluster(name: name, spec: spec(site), labels: labelPairs.pairs))
    changes.secrets = secrets.values.merging(environment.isUsed ? [:] : settings?.result.secrets ?? [:]) { $1 }.sealed(
      for: name)
    if let account = environment.newAccount(site) {
      changes.intents.insert(account.intent, at: 0)
      changes.secrets.merge(account.secrets) { $0.merging($1) { $1 } }
    }
    return changes
  }

  /// All errors, with the paths of the fields.
  func errors(_ site: SiteSnapshot?) -> [EaselErrorText] {
    var found: [EaselErrorText] = []
    if name.isEmpty {
      found.append(EaselErrorText(path: "metadata.name", text: tr("enter a name")))
    } else if site?.clusters.first(named: name) != nil {
      found.append(EaselErrorText(path: "metadata.name", text: tr("cluster \(name) already exists")))
    }
    if KubernetesVersion(version) == nil {
      found.append(EaselErrorText(path: "spec.kubernetesVersion", text: tr("enter a version such as v1.31.4")))
    }
    for (index, pool) in pools.enumerated() { found += pool.errors("spec.pools[\(index)]") }
    let spec = spec(site)
    if let site { found += hostErrors(spec, site) + AddOnProfileField.errors(spec, site.profiles) }
    found += environment.errors(site, profile: stored(site)) + (environment.isUsed ? [] : settings?.result.errors ?? [])
    if let wrong = labelPairs.wrong.first {
      found.append(EaselErrorText(path: "metadata.labels", text: tr("\(wrong) is not a label: enter name=value")))
    }
    let free = site?.freeHosts.count ?? 0
    if !environment.isUsed, spec.machineCount > free, pools.allSatisfy({ Int($0.machines) != nil }) {
      let text = tr(
        free, one: "\(spec.machineCount) machines are needed in total, \(free) host free",
        other: "\(spec.machineCount) machines are needed in total, \(free) hosts free")
      found.append(EaselErrorText(path: "spec.pools[\(pools.count - 1)].replicas", text: text))
    }
    let profile = stored(site)
    found += profile.map { VariableFields.errors(variables, secrets: secrets.values, of: $0) } ?? []
    for error in ClusterValidation.check(name: name, spec: spec, profile: profile) {
      found.append(EaselErrorText(path: error.field ?? "", text: error.message))
    }
    return found
  }
}

extension WizardDraft.Pool {
  /// The labels, and the invalid parts of the text.
  var labelPairs: (pairs: [String: String], wrong: [String]) {
    var pairs: [String: String] = [:]
    var wrong: [String] = []
    for part in Self.parts(labels) {
      let sides = part.split(separator: "=" as Character, maxSplits: 1, omittingEmptySubsequences: false).map(
        String.init)
      if sides.count == 2, !sides[0].isEmpty { pairs[sides[0]] = sides[1] } else { wrong.append(part) }
    }
    return (pairs, wrong)
  }

  /// The taints, and the invalid parts of the text.
  var taintList: (taints: [Cluster.Taint], wrong: [String]) {
    var taints: [Cluster.Taint] = []
    var wrong: [String] = []
    for part in Self.parts(self.taints) {
      if let taint = TaintText.taint(part) { taints.append(taint) } else { wrong.append(part) }
    }
    return (taints, wrong)
  }

  private static func parts(_ text: String) -> [String] {
    text.split { $0 == "," || $0 == " " }.map(String.init)
  }

  /// Errors in the input that are not visible in the definition.
  func errors(_ path: String) -> [EaselErrorText] {
    var found: [EaselErrorText] = []
    if PoolSize(machines) == nil {
      found.append(EaselErrorText(path: "\(path).replicas", text: tr("enter a number, 0 or more")))
    }
    if let wrong = labelPairs.wrong.first {
      found.append(EaselErrorText(path: "\(path).labels", text: tr("\(wrong) is not a label: enter name=value")))
    }
    if let wrong = taintList.wrong.first {
      found.append(
        EaselErrorText(
          path: "\(path).taints",
          text: tr("\(wrong) is not a taint: enter key=value:NoSchedule, PreferNoSchedule or NoExecute")))
    }
    if !maxUnavailable.isEmpty, Int(maxUnavailable) == nil {
      found.append(EaselErrorText(path: "\(path).rollout.maxUnavailable", text: tr("enter a number")))
    }
    if Int(drainSeconds) == nil {
      found.append(EaselErrorText(path: "\(path).rollout.drainTimeoutSeconds", text: tr("enter a number of seconds")))
    }
    return found
  }
}

extension SiteView {
  /// Whether the wizard starts with the profile `edge`. A box may have no network although downloads are allowed.
  var canInstallEdge: Bool {
    guard let hasEdge = details.content?.hasEdge else { return false }
    let mayDownload = snapshot.site.spec.downloads != .forbid && !snapshot.hosts.contains { $0.appliance != nil }
    return hasEdge || mayDownload
  }

  /// With the profile `edge`, if the site's release has it.
  var offeringEdge: SiteSnapshot { details.content?.hasEdge == nil ? snapshot : snapshot.offeringEdge }
}
