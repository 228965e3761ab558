import CSys
import EaselClusterAgent
import EaselKube
import EaselLocalServices
import EaselModel
import EaselProcess
import EaselRuntime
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
      let identity = environment["POD_NAME"] ?? "\(Installation.hostName())-\(getpid())"
      let agent = ClusterAgent(
        try KubeClient(.standard(environment: environment)), name: invocation.arguments[0], identity: identity
      ) { Terminal.err("\(Timestamp.wallClock()) \($0)") }
      try blocking {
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
      ]
    ) { invocation in
      let input = try readAll(STDIN_FILENO, "standard input")
      Terminal.out(
        ChartLabels.add(
          to: String(decoding: input, as: UTF8.self), layer: invocation.arguments[0],
          version: invocation.argument(1) ?? ""))
    },
  ], hidden: true)
