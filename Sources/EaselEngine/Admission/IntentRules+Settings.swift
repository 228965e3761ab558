internal import EaselModel
internal import EaselPlans

/// What a cluster's settings need of the site: logins, images and a free address.
extension IntentRules {
  /// Notes which registries get a login with the intent, and forgets those that neither definition uses.
  ///
  /// - Parameter old: nil for a new cluster.
  /// - Returns: the names of the secrets to delete.
  /// - Throws: if hosts would need a login that the site does not have, or one is given that no registry uses.
  func sealLogins(of cluster: inout Cluster, insteadOf old: Cluster.Spec?) throws -> [String] {
    guard let sealedLogins else { return [] }
    let spec = cluster.spec
    let used = spec.settings.loginSecrets
    for name in sealedLogins.sorted() {
      guard used.contains(name) else {
        throw EaselError(
          .refused, .unknownRegistry, "a login is given for a registry that has no \"login: true\": \(name)",
          field: "spec.settings.registries")
      }
      cluster.status.secrets[name] = .never
    }
    let reachesHosts = old.map { old in
      spec.addsMachines(to: old) || SettingsChange.between(old, spec).contains { $0.part == .logins }
    }
    for (index, registry) in spec.settings.registries.enumerated()
    where reachesHosts != false && registry.login && cluster.status.secrets[registry.loginSecret] == nil {
      throw EaselError(
        .refused, .loginMissing, "this site has no login for the registry \(registry.host)",
        advice: "give it with: \(easel: "apply -f FILE --registry-login \(registry.host)=LOGIN-FILE")",
        field: "spec.settings.registries[\(index)].login")
    }
    if reachesHosts != false, case let proxy = spec.settings[login: Cluster.Settings.Proxy.loginHost], proxy.login,
      cluster.status.secrets[proxy.loginSecret] == nil
    {
      throw EaselError(
        .refused, .loginMissing, "this site has no login for the proxy",
        advice: "give it with: \(easel: "apply -f FILE --proxy-login LOGIN-FILE")", field: "spec.settings.proxy.login")
    }
    // An abort returns to the former definition.
    let kept = used + (old?.settings.loginSecrets ?? [])
    let unused = cluster.status.secrets.keys.filter {
      $0.hasSuffix(Cluster.Settings.Registry.loginSuffix) && !kept.contains($0)
    }
    for name in unused { cluster.status.secrets[name] = nil }
    return unused.sorted().map(ObjectReference(cluster).secret)
  }

  /// The items of the step `fetch-content` for new images of the settings that the content lacks.
  ///
  /// - Throws: `ContentMissing` (refused) where nothing may be downloaded.
  func imageFetches(for spec: Cluster.Spec, insteadOf old: Cluster.Spec?, _ cluster: Cluster?) throws -> [String] {
    let images = NodeSettings(spec).images()
    guard let content, !images.isEmpty else { return [] }
    return try architectures(for: spec, cluster).affected(by: images != old.map { NodeSettings($0).images() })
      .compactMap { arch in
        let missing = content.missing(images: images, arch: arch.name)
        guard let first = missing.first else { return nil }
        guard site.site.spec.downloads != .forbid else {
          throw EaselError(
            .refused, .contentMissing,
            "the site's content lacks \(missing.joined(separator: ", "))\(arch.words), and downloads are forbidden",
            advice: arch.carry(missing.map { "--image \($0)" }.joined(separator: " ")),
            field: first == NodeSettings.kubeVIPImage ? SettingsValidation.virtualIPField : "spec.settings.images")
        }
        return FetchItem.images(arch: arch.name).description
      }
  }

  /// Other machines in the network are found by the first control plane.
  func requireFreeVirtualIP(_ spec: Cluster.Spec, of cluster: Cluster?) throws {
    guard let address = spec.controlPlane.virtualIP, address != cluster?.spec.controlPlane.virtualIP else { return }
    let host = site.hosts.first { host in
      host.spec.address == address
        || host.status.inventory?.interfaces.contains {
          $0.addresses.contains { $0.hasPrefix("\(address)/") && !$0.hasSuffix("/32") }
        } == true
    }
    let other = site.clusters.first { $0.spec.controlPlane.virtualIP == address }
    guard let owner = host.map({ "host \($0.name)" }) ?? other.map({ "cluster \($0.name)" }) else { return }
    throw EaselError(
      .refused, .addressInUse, "\(address) is the address of \(owner)",
      advice: "use a free address of the control planes' subnet", field: SettingsValidation.virtualIPField)
  }
}
