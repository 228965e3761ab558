internal import EaselModel

/// Refuses a context with text that could be misread on a command line or in a file.
enum ContextCheck {
  /// - Throws: `PlanInputInvalid` with the field, or `VersionUnsupported`.
  static func check(_ context: TaskContext) throws(EaselError) {
    // Someone else upgrades a watched cluster, and no plan for it depends on its version.
    if context.isWatched != true { try check(context.version) }
    try check(Argument.isLabel(context.clusterName), context.clusterName, "a cluster name (RFC 1123)", "clusterName")
    try check(Argument.isIdentity(context.clusterUID.text), context.clusterUID.text, "a uid", "clusterUID")
    try check(Argument.isEndpoint(context.endpoint), context.endpoint, "an endpoint host:port", "endpoint")
    for (network, field) in [(context.clusterPodCIDR, "clusterPodCIDR"), (context.serviceCIDR, "serviceCIDR")] {
      try check(
        Argument.isIPv4Network(network) || context.origin != nil && network.isEmpty, network, "a network", field)
    }
    if context.origin == nil, let bare = ([context.member] + context.others).first(where: \.podCIDR.isEmpty) {
      try check(false, bare.podCIDR, "an IPv4 network", "podCIDR")
    }
    if let address = context.origin?.endpointAddress {
      try check(Argument.isIPv4(address), address, "an address", "origin.endpointAddress")
    }
    if !context.endpointAddress.isEmpty {
      try check(Argument.isIPv4(context.endpointAddress), context.endpointAddress, "an address", "endpointAddress")
    }
    if let problem = context.settings.flatMap({ SettingsValidation.check($0).first }) { throw problem }
    try check(context.member, "member")
    for (index, other) in context.others.enumerated() { try check(other, "others[\(index)]") }
  }

  static func check(_ version: KubernetesVersion) throws(EaselError) {
    guard version.isSupported || version.isNextMinor else {
      throw EaselError(
        .refused, .versionUnsupported, "this build knows kubeadm from \(KubernetesMinor.range), not \(version)",
        advice: "choose a version in that range", field: "version")
    }
    try check(Argument.isFileName(version.description), version.description, "a Kubernetes version", "version")
  }

  static func check(labels: [String: String]) throws(EaselError) {
    for (key, value) in labels.sorted(by: { $0.key < $1.key }) {
      try check(Argument.isQualifiedName(key), key, "a label key", "labels")
      try check(Argument.isLabelValue(value), value, "a label value", "labels.\(key)")
    }
  }

  static func check(taints: [Cluster.Taint]) throws(EaselError) {
    for (index, taint) in taints.enumerated() {
      try check(Argument.isQualifiedName(taint.key), taint.key, "a taint key", "taints[\(index)].key")
      try check(Argument.isLabelValue(taint.value ?? ""), taint.value ?? "", "a taint value", "taints[\(index)].value")
    }
  }

  static func check(_ member: TaskContext.Member, _ field: String) throws(EaselError) {
    try check(Argument.isSubdomain(member.nodeName), member.nodeName, "a node name (RFC 1123)", "\(field).nodeName")
    try check(Argument.isIPv4(member.address), member.address, "an IPv4 address", "\(field).address")
    // The pod network of an adopted cluster assigns them itself.
    guard !member.podCIDR.isEmpty else { return }
    try check(Argument.isIPv4Network(member.podCIDR), member.podCIDR, "an IPv4 network", "\(field).podCIDR")
  }

  static func check(_ good: Bool, _ text: String, _ what: String, _ field: String) throws(EaselError) {
    if good { return }
    throw EaselError(
      .refused, .planInputInvalid, "making a plan: \"\(text)\" is not \(what)",
      advice: "correct the object that it comes from", field: field)
  }
}
