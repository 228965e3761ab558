import EaselContent
import EaselFiles
import EaselFleet
import EaselModel

let fleetMetricsCommand = CommandDefinition(
  name: "metrics", summary: "Print the state of the fleet as Prometheus metrics",
  discussion: "It shows what the last sync has brought, and contacts nobody. Run it after each sync.",
  options: [
    .value(
      "file", "FILE", "Replace this file atomically instead, for node-exporter's textfile collector",
      completes: .newFiles, field: FormField("Metrics file", example: "/var/lib/node-exporter/fleet.prom"))
  ]
) { invocation in
  let text = try invocation.headquarters.view().metrics(at: .wallClock())
  guard let file = invocation.value("file") else { return Terminal.out(String(text.dropLast())) }
  try writeForAll(text, to: OperatorFile.absolute(file))
}

let fleetNotifyCommand = CommandDefinition(
  name: "notify", summary: "Choose who this clone tells about silent sites, findings and stopped rollouts",
  discussion: "Each easel fleet sync in this clone sends what has begun or ended. The addresses are in no commit.",
  options: [
    .value(
      "to", "RECEIVER", "Send alerts to \(Receiver.expectedText); none turns it off", repeats: true,
      field: FormField(
        "Send alerts to", example: "https://ntfy.example.com/shops", empty: "nobody", emptyValue: "none",
        help: receiverHelp)),
    .flag("test", "Send a test notice to each receiver", field: FormField("Send a test notice")),
  ]
) { invocation in
  let fleet = try invocation.headquarters
  let notifier = FleetNotifier(fleet)
  if invocation.has("to") || invocation.has("test") { try Terminal.requireWritable() }
  if invocation.has("to") { try notifier.setReceivers(invocation.all("to") == ["none"] ? [] : invocation.all("to")) }
  let names = notifier.receivers.map(\.description).joined(separator: ", ")
  guard invocation.has("test") else { return Terminal.out("this clone notifies \(names.isEmpty ? "nobody" : names)") }
  guard !names.isEmpty else { throw invocation.usage("this clone has no receiver: give --to") }
  if let failure = EaselError.all(try notifier.test(fleet.view())) { throw failure }
  Terminal.out("the test notice was accepted by \(names)")
}
