import EaselModel
import EaselProcess
import EaselSiteAPI

let doctorCommand = CommandDefinition(
  name: "doctor",
  summary: "Check this machine and the site: files, database, ssh, agent, content, engine, clock, terminal",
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
