extension Cluster.Spec {
  /// What `NodeSettings` covers, one line for each field that is set. The paths are those of a file, without `spec`.
  package var settingsFields: [(path: String, value: String)] {
    var fields: [(path: String, value: String)] = []
    func add(_ path: String, _ values: [String]) {
      let text = values.joined(separator: ", ")
      if !text.isEmpty { fields.append((path, text)) }
    }
    func add(_ path: String, _ value: JSON) {
      guard let object = value.object else { return fields.append((path, value.string ?? value.text)) }
      for (key, value) in object.sorted(by: { $0.key < $1.key }) { add("\(path).\(key)", value) }
    }
    add("controlPlane.schedulable", controlPlane.schedulable == true ? ["true"] : [String]())
    add("controlPlane.virtualIP", [controlPlane.virtualIP].compactMap(\.self))
    for registry in settings.registries {
      let path = "settings.registries[\(registry.host)]"
      add("\(path).mirrors", registry.mirrors)
      // Its end is part of the signature, which tells one certificate from another.
      if let last = PEM.certificates(in: registry.ca)?.last {
        fields.append(("\(path).ca", "certificate ...\(last.suffix(12))"))
      }
      if registry.plainHTTP { fields.append(("\(path).plainHTTP", "true")) }
      if registry.login { fields.append(("\(path).login", "secret, revision \(registry.loginRevision)")) }
    }
    for (name, url) in [("http", settings.proxy.http), ("https", settings.proxy.https)] where !url.isEmpty {
      fields.append(("settings.proxy.\(name)", url))
    }
    add("settings.proxy.noProxy", settings.proxy.noProxy)
    if settings.proxy.login {
      fields.append(("settings.proxy.login", "secret, revision \(settings.proxy.loginRevision)"))
    }
    add("settings.dns.upstreams", settings.dns.upstreams)
    add("settings.kubelet.config", JSON.object(settings.kubelet.config))
    add("settings.kubelet.extraArgs", JSON.object(settings.kubelet.extraArgs.mapValues(JSON.string)))
    add("settings.apiServer.extraArgs", JSON.object(settings.apiServer.extraArgs.mapValues(JSON.string)))
    for volume in settings.apiServer.extraVolumes {
      let value =
        "\(volume.hostPath) at \(volume.mountPath)\(volume.readOnly ? ", read-only" : "")"
        + (volume.pathType.map { ", \($0)" } ?? "")
      fields.append(("settings.apiServer.extraVolumes[\(volume.name)]", value))
    }
    add("settings.apiServer.certSANs", settings.apiServer.certSANs)
    for (name, component) in [
      ("controllerManager", settings.controllerManager), ("scheduler", settings.scheduler), ("etcd", settings.etcd),
    ] {
      add("settings.\(name).extraArgs", JSON.object(component.extraArgs.mapValues(JSON.string)))
    }
    add("settings.kubeProxy.config", JSON.object(settings.kubeProxy.config))
    for file in settings.files {
      let value =
        "\(file.content.utf8.count) bytes (\(NodeSettings.digest(file.content).prefix(8))), mode \(file.mode ?? "0644")"
      fields.append(("settings.files[\(file.path)]", value + (file.role.map { ", on \($0.words) hosts" } ?? "")))
    }
    add("settings.containerd.config", JSON.object(settings.containerd.config))
    add("settings.images", settings.images)
    if settings.hardened { fields.append(("settings.hardened", "true")) }
    if settings.encryptSecrets == true { fields.append(("settings.encryptSecrets", "true")) }
    return fields
  }
}
