import EaselModel
import EaselSiteAPI

let auditCommand = CommandDefinition(
  name: "audit", summary: "Show and verify the audit log",
  subcommands: [
    CommandDefinition(
      name: "list", aliases: ["ls"], summary: "List who did what, oldest first",
      options: [
        .value(
          "tail", "N", "Only the newest N records",
          field: FormField("Newest records", example: "100", empty: "all", help: "How many records are shown"))
      ], formats: OutputFormat.structures
    ) { invocation in
      let records = try invocation.site.send(ListAuditRecords(tail: invocation.integer("tail")))
      if invocation.format.isStructured { return try printValue(ItemList(items: records), format: invocation.format) }
      var table = Table(["NUMBER", "TIME", "WHO", "VERB", "OBJECT", "DETAIL"])
      for record in records {
        table.rows.append([
          "\(record.sequence)", record.at.description, record.actor, record.verb.asAction,
          "\(record.object.kind.rawValue)/\(record.object.name)", record.detail,
        ])
      }
      Terminal.out(table.text())
    },
    CommandDefinition(
      name: "verify", summary: "Verify that no record was changed, inserted, removed or truncated",
      discussion:
        "The keyed hashes reveal changes by anyone who cannot read the state directory's audit key. Root on this\n"
        + "machine can read it, and could forge records that were not exported to another machine.",
      formats: OutputFormat.structures
    ) { invocation in
      let report = try invocation.site.send(VerifyAudit())
      try invocation.print(report) {
        for finding in report.findings { Terminal.out("audit: \(finding)") }
        if report.intact {
          Terminal.out("audit: \(report.records) records, none changed, inserted, removed or truncated")
        }
      }
      if !report.intact { throw Ending(status: 1) }
    },
    CommandDefinition(
      name: "export", summary: "Print all records as JSON, one per line, to keep on another machine", formats: [.json]
    ) { invocation in
      for record in try invocation.site.send(ListAuditRecords()) { Terminal.out(try jsonLine(record)) }
    },
  ])
