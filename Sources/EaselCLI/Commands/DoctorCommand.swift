import EaselFiles
import EaselModel
import EaselProcess
import EaselSiteAPI

let doctorCommand = CommandDefinition(
  name: "doctor",
  summary: "Check this machine and the site: files, database, ssh, agent, content, engine, clock, terminal",
  options: [
    .value(
      "report", "FILE",
      "Also write what Easel runs on and what it has done, without secrets, names or addresses; it replaces an existing file",
      completes: .newFiles, field: FormField("Report", example: "easel-report.json"))
  ],
  formats: OutputFormat.structures
) { invocation in
  var checks = try invocation.site.send(CheckSite())
  checks.insert(terminal(), at: min(1, checks.count))
  let items = checks.map { Item(name: $0.name, result: $0.result.rawValue, message: invocation.site.text($0.message)) }
  try invocation.print(ItemList(kind: "Checkup", items: items)) {
    for item in items {
      Terminal.out("\(item.result)\(String(repeating: " ", count: 8 - item.result.count))\(item.name): \(item.message)")
    }
  }
  if let file = invocation.value("report") {
    // The checks say why a site cannot be read.
    let report = ExperienceReport(checks: checks, site: try? invocation.snapshot)
    try OperatorFile.replace(file, with: Array((jsonText(report) + "\n").utf8))
    Terminal.err("wrote \(file); it has no secrets, names or addresses, and you can read it before you send it")
  }
  if checks.contains(where: { $0.result == .wrong }) { throw Ending(status: 1) }
}

private struct Item: Encodable { var name, result, message: String }

private func terminal() -> SiteCheck {
  let kind = ProcessEnvironment.current()["TERM"] ?? ""
  guard Terminal.outputIsTerminal else { return SiteCheck("terminal", .note, "standard output is not a terminal") }
  guard !kind.isEmpty, kind != "dumb" else {
    return SiteCheck("terminal", .wrong, "TERM is \"\(kind)\": the console cannot draw on it")
  }
  return SiteCheck("terminal", .ok, "\(kind), \(Terminal.width) columns")
}
