// swift-format-ignore-file: NeverForceUnwrap
// A story that finds nothing where something must be has failed: stopping right there is the shortest report.

import EaselEngine
import EaselModel
import EaselSimulation
import Testing

extension Story {
  static let profiles: [Story] = [
    Story("create with a stack of layers") { scene in
      try scene.importStack()
      try scene.createStack(1, 1)
    },
    Story("change a cluster to the next version of its profile") { scene in
      try scene.importStack()
      try scene.createStack(1, 1)
      try scene.run(scene.change { $0.profile.version = "1.1.0" })
    },
    Story("a layer fails until the next version of the profile cures it") { scene in
      try scene.importStack()
      let name = try scene.site.submit(scene.stackIntent(1, 0)).operation!.name
      _ = try scene.runUntil { !scene.site.world.clusters.isEmpty }
      let cluster = try scene.cluster().uid
      scene.site.world.setDefect("ImagePullBackOff: registry.example/web:1, on h1", ofLayer: "web@1.0.0", in: cluster)
      _ = try scene.site.run(name)
      try scene.site.submit(.abort(operation: name))
      _ = try scene.site.run(name)
      try scene.run(scene.change { $0.profile.version = "1.1.0" })
    },
    Story("abort a change of the profile before the agent has it") { scene in
      try scene.importStack()
      try scene.createStack(1, 0)
      let name = try scene.site.submit(scene.change { $0.profile.version = "1.1.0" }).operation!.name
      _ = try scene.runUntil { try scene.operation(name).status.steps.contains { $0.state == .doing } }
      try scene.site.submit(.abort(operation: name))
      _ = try scene.site.run(name)
      scene.site.note("the profile is \(try scene.cluster().spec.profile.text)")
    },
    Story("the engine is replaced while add-ons are installed") { scene in
      try scene.importStack()
      let name = try scene.site.submit(scene.stackIntent(1, 0)).operation!.name
      _ = try scene.runUntil {
        try scene.operation(name).status.steps.contains { $0.name == "install-add-ons" && $0.state == .doing }
      }
      let old = try scene.site.replaceLeader()
      scene.site.letActAgain(old)
      _ = try scene.site.run(name)
    },
    Story("a cluster that was made without an agent gets one") { scene in
      try scene.create(1, 1)
      var cluster = try scene.cluster()
      cluster.status.agent = nil
      try scene.site.store.write(epoch: nil) { try $0.put(cluster, expecting: cluster.metadata.resourceVersion) }
      try scene.run(.run(.upgradeAgent, cluster: "edge"))
    },
    Story("somebody changes the definition in the cluster itself") { scene in
      try scene.importStack()
      try scene.createStack(1, 1)
      try scene.editDefinition { $0.pools?[0].replicas = 2 }
      try scene.lookAgain()
      try scene.editDefinition { $0.pools = nil }
      try scene.lookAgain()
    },
    Story("a new control plane gets the agents image too") { scene in
      try scene.importStack()
      try scene.createStack(1, 0)
      try scene.run(scene.change { $0.controlPlane.replicas = 3 })
    },
    Story("the pod network is a layer of the profile") { scene in
      var stack = Scene.stack("1.0.0")
      var network = stack.layers[1]
      (network.name, network.kind) = ("flannel", .network)
      stack.layers.insert(network, at: 1)
      try scene.site.submit(.importProfile(name: "stack", spec: stack))
      try scene.site.submit(.importProfile(name: "stack", spec: Scene.stack("1.1.0")))
      try scene.createStack(1, 1)
      try scene.run(scene.change { $0.pools[0].replicas = 2 })
      let refused = #expect(throws: EaselError.self) {
        try scene.site.submit(scene.change { $0.profile.version = "1.1.0" })
      }
      #expect(refused?.code == "NetworkFixed")
    },
  ]
}

extension Scene {
  /// Two versions of a profile: the second changes a layer, removes one and adds one.
  static func stack(_ version: String) -> Profile.Spec {
    func layer(_ name: String, _ kind: Profile.Layer.Kind, _ version: String, _ text: String = "") -> Profile.Layer {
      Profile.Layer(
        name: name, kind: kind, version: version,
        manifests: [Profile.File(path: "\(name).yaml", text: "kind: ConfigMap\ndata: {version: '\(version)'}\n\(text)")]
      )
    }
    let isFirst = version == "1.0.0"
    return Profile.Spec(
      version: version, distribution: "kubeadm",
      layers: [
        Profile.Layer(name: "kubernetes", kind: .kubernetes, version: "v1.31-v1.33"),
        layer("storage", .storage, "2.0.0"),
        layer("web", .addon, isFirst ? "1.0.0" : "1.2.0", "# ${vars.greeting}\nimage: registry.example/web:1\n"),
        isFirst ? layer("metrics", .addon, "0.1.0") : layer("dashboard", .addon, "3.0.0"),
      ],
      variables: [
        Profile.Variable(name: "greeting", default: "hello"),
        Profile.Variable(name: "password", required: true, masked: true),
      ])
  }

  func importStack() throws {
    for version in ["1.0.0", "1.1.0"] { try site.submit(.importProfile(name: "stack", spec: Self.stack(version))) }
  }

  func stackIntent(_ planes: Int, _ workers: Int) -> Intent {
    var spec = spec(planes, workers)
    spec.profile = Cluster.ProfileReference(name: "stack", version: "1.0.0")
    return .createCluster(name: "edge", spec: spec, labels: [:])
  }

  @discardableResult
  func createStack(_ planes: Int, _ workers: Int) throws -> Operation { try run(stackIntent(planes, workers)) }
}
