import CSys
import EaselClusterAgent
import EaselFiles
import EaselKube
import EaselManagement
import EaselModel
import EaselPlans
import EaselProcess
import EaselYAML
import Glibc

/// What the Deployment `easel-agent` in a cluster runs.
let clusterAgentCommand = CommandDefinition(
  name: "cluster-agent", summary: "Keep the add-ons of the cluster that this runs in",
  subcommands: [
    CommandDefinition(
      name: "run", summary: "Run until it is terminated",
      arguments: [ArgumentDefinition(name: "CLUSTER", help: "The name of the cluster's custom resource")]
    ) { invocation in
      // Before any thread starts, so that none of them ends the process.
      let signals = csys_signalfd([SIGTERM, SIGINT], 2)
      let environment = ProcessEnvironment.current()
      // The name of a pod is its own; elsewhere several can run on one host.
      let identity = environment["POD_NAME"] ?? "\(ThisMachine.hostName())-\(getpid())"
      var agent = ClusterAgent(
        try KubeClient(.standard(environment: environment)), name: invocation.arguments[0], identity: identity
      ) { Terminal.err("\(Timestamp.wallClock()) \($0)") }
      agent.reconcileMachines = MachineReconciler.reconcile
      try blocking { [agent] in
        try await withThrowingTaskGroup(of: Void.self) { group in
          group.addTask { try await agent.run() }
          group.addTask { try await Reactor.shared.wait(signals, .readable) }
          defer { group.cancelAll() }
          try await group.next()
        }
      }
    },
    CommandDefinition(
      name: "label", summary: "Label what a chart renders: the post-renderer of helm",
      arguments: [
        ArgumentDefinition(name: "LAYER", help: "The layer's name"),
        ArgumentDefinition(name: "VERSION", help: "The layer's version", required: false),
        ArgumentDefinition(name: "POLICY", help: "The layer's imagePullPolicy", required: false),
      ]
    ) { invocation in
      let input = try readAll(STDIN_FILENO, "standard input", limit: TarReader.maxBytes)
      let (layer, version, policy) = (invocation.arguments[0], invocation.argument(1) ?? "", invocation.argument(2))
      Terminal.out(
        try blocking {
          try await PostRendering.run(
            input, layer: layer, version: version, imagePullPolicy: policy, environment: ProcessEnvironment.current())
        })
    },
    CommandDefinition(
      name: "definition",
      summary: "Print the objects from which an agent installs a profile, to test one on any API server",
      arguments: [ArgumentDefinition(name: "CLUSTER", help: "The name of the cluster's custom resource")],
      options: [.value("filename", "DIR", "The profile's folder", short: "f", repeats: true), variableOptions[0]],
      run: printDefinition),
  ], hidden: true)

private func printDefinition(_ invocation: Invocation) throws {
  let profiles = try readManifests(invocation, stores: false).compactMap { $0.record.as(Profile.self) }
  guard let base = profiles.first else { throw invocation.usage("\(invocation.path) needs the folder of a profile") }
  var spec = Cluster.Spec(profile: base.reference, kubernetesVersion: KubernetesVersion(major: 1, minor: 34, patch: 0))
  (spec.addOnProfiles, spec.variables) = (profiles.dropFirst().map(\.reference), try pairs(invocation, "set"))
  let cluster = Cluster(metadata: Metadata(name: invocation.arguments[0], uid: "", createdAt: .zero), spec: spec)
  var texts = try AgentManifests.render(
    cluster: cluster, profile: base, addOnProfiles: profiles.dropFirst().map(\.spec), variables: [:], image: "")
  // The agent's Deployment gives way to the layers, which must exist before the definition that names them.
  texts.remove(at: 3)
  let layers = profiles.flatMap { $0.spec.layers.compactMap(\.content) }
  texts.insert(contentsOf: layers.flatMap { AgentManifests.parts(of: $0, $0.bytes ?? []).map(\.text) }, at: 2)
  for text in texts { Terminal.out("---\n" + text) }
}
