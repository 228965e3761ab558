import EaselContent
import EaselEngine
import EaselFiles
import EaselModel

let metricsCommand = CommandDefinition(
  name: "metrics", summary: "Print the state of the site as Prometheus metrics",
  discussion:
    "It prints what was last observed. An engine keeps a file up to date after: easel site set --metrics-file FILE",
  options: [
    .value(
      "file", "FILE", "Replace this file atomically instead, for node-exporter's textfile collector",
      completes: .newFiles, field: FormField("Metrics file", example: "/var/lib/node-exporter/easel.prom"))
  ]
) { invocation in
  let text = Metrics.text(of: try invocation.snapshot, now: .wallClock())
  guard let file = invocation.value("file") else { return Terminal.out(String(text.dropLast())) }
  try writeForAll(text, to: OperatorFile.absolute(file))
}
