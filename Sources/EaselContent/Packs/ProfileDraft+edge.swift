package import EaselModel
package import EaselPlans
internal import EaselYAML

extension ProfileDraft {
  private static let rangeVariable = "addresses"

  /// It gives the ingress one address for all nodes, and is the first to take one from the range.
  private static let ingressService = """
    apiVersion: v1
    kind: Service
    metadata:
      name: ingress
      namespace: traefik
      labels: {\(ClusterServices.ingressLabel): "true"}
    spec:
      type: LoadBalancer
      selector: {app.kubernetes.io/name: traefik}
      ports:
        - {name: web, port: 80, targetPort: web}
        - {name: websecure, port: 443, targetPort: websecure}

    """

  /// The profile `edge`. A cluster gets MetalLB only with a range of addresses.
  init(edgeFrom library: PackLibrary) throws {
    let balancer = ["metallb", "metallb-addresses"]
    try self.init(
      name: Profile.edge.name, version: Profile.edge.version,
      packs: (["local-path", "traefik-on-nodes", "metrics-server"] + balancer).map(Self.pinned), from: library)
    for index in layers.indices where balancer.contains(layers[index].name) {
      layers[index].onlyIf = Self.rangeVariable
    }
    for index in variables.indices { variables[index].required = false }
    files.append(("ingress-address.yaml", Array(Self.ingressService.utf8)))
    layers[layers.count - 1].manifests?.append("ingress-address.yaml")
    layers[layers.count - 1].dependsOn?.append("traefik-on-nodes")
  }

  /// Its layers and variables, without their files.
  fileprivate var outline: Profile {
    var spec = Profile.Spec(version: version, distribution: "kubeadm")
    spec.variables = variables
    spec.layers = layers.map { form in
      var layer = Profile.Layer(name: form.name, kind: form.kind, version: form.version.text)
      layer.onlyIf = form.onlyIf
      return layer
    }
    return Profile(
      metadata: Metadata(name: "\(name)@\(version)", uid: UID("profile-\(name)"), createdAt: .zero), spec: spec)
  }
}

extension SiteSnapshot {
  private static let edgeOutline = try? ProfileDraft(edgeFrom: .installed()).outline

  /// For commands and forms: with an outline of the profile `edge`, unless the site has one of that name. The site imports the real
  /// one when a change names it.
  package var offeringEdge: SiteSnapshot {
    guard profiles.versions(of: Profile.edge.name).isEmpty, let outline = Self.edgeOutline else { return self }
    var site = self
    site.profiles.put(outline)
    return site
  }
}

extension ContentIndex {
  /// Whether it has the images that the profile `edge` needs without a range of addresses.
  package var hasEdge: Bool {
    let images = items.flatMap(\.images)
    return ["local-path-provisioner", "traefik", "metrics-server"].allSatisfy { name in
      images.contains { $0.contains("/\(name):") }
    }
  }
}
