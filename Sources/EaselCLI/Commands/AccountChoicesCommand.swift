import EaselClusterAPI
import EaselModel
import EaselSiteAPI

let accountChoicesCommand = CommandDefinition(
  name: "choices", summary: "List what a field of a new cluster can be, as the environment says",
  discussion:
    "Without FIELD, it asks nobody and lists the fields that have choices. Some depend on others, for example instance types on\n"
    + "the region: give that one with --set.",
  arguments: [
    accountName,
    ArgumentDefinition(
      name: "FIELD", help: "The field, as --set of easel create cluster names it", required: false, completes: .fields,
      field: FormField(
        "Field", example: "region", empty: "list the fields", help: "A field of a new cluster in this environment")),
  ],
  options: [
    .value(
      "set", "NAME=VALUE", "The value of another field", repeats: true,
      field: FormField("Values", example: "region=eu-central-1"))
  ]
) { invocation in
  let (account, isSimulated) = try storedAccount(invocation)
  let environment = try Environment.named(account.spec.environment)
  let fields = environment.fields.filter { $0.choices != nil }
  guard let name = invocation.argument(1) else {
    return printColumns(
      fields.map { field in
        let needs = field.choices?.needs ?? []
        return (
          field.name, (field.choices?.name ?? "") + (needs.isEmpty ? "" : " (needs \(needs.joined(separator: ", ")))")
        )
      })
  }
  guard let choices = fields.first(where: { $0.name == name })?.choices else {
    throw EaselError(
      .notFound, .noChoices, "\(environment.title) has no field \"\(name)\" with choices",
      advice: fields.isEmpty ? "type its value" : "those fields are: \(fields.map(\.name).joined(separator: ", "))")
  }
  if isSimulated {
    Terminal.err("examples: a simulated site asks nobody")
    return choices.examples.forEach { Terminal.out($0) }
  }
  let question = ChoicesQuestion(
    environment: environment.name, choices: choices.name, account: account.name, values: try pairs(invocation, "set"))
  let found = try invocation.site.send(ListChoices(question))
  if found.isEmpty { Terminal.err("\(environment.title) has no \(choices.name)") }
  printColumns(found.map { ($0.value, $0.detail) })
}

private func printColumns(_ rows: [(String, String)]) {
  let width = rows.map(\.0.count).max() ?? 0
  for (value, detail) in rows {
    Terminal.out(detail.isEmpty ? value : value + String(repeating: " ", count: width - value.count + 2) + detail)
  }
}
