import EaselClusterAPI
import EaselModel
import EaselSiteAPI

let environmentOption = OptionDefinition.value(
  "environment", "NAME", "The environment: \(Environment.all.map(\.name).joined(separator: ", "))",
  choices: Environment.all.map(\.name),
  field: FormField(
    "Environment", empty: "None", names: Dictionary(uniqueKeysWithValues: Environment.all.map { ($0.name, $0.title) })))

let accountName = ArgumentDefinition(
  name: "NAME", help: "The account's name", completes: .accounts, field: FormField("Account", example: "aws-prod"))

let accountCommand = CommandDefinition(
  name: "account", summary: "Add and remove accounts in environments such as AWS",
  subcommands: [
    CommandDefinition(
      name: "add", summary: "Add an account in which clusters can have their machines",
      discussion:
        "The credentials come from the file of the environment's own tools, for example ~/.aws/credentials or clouds.yaml. Without a\n"
        + "file, Easel asks for them. They are stored encrypted. A simulated site needs none.",
      arguments: [accountName],
      options: [
        environmentOption,
        .value(
          "from-file", "FILE", "Read the credentials from this file; - is standard input", completes: .files,
          field: FormField("File with credentials", example: "/home/alice/.aws/credentials")),
        .value(
          "set", "NAME=VALUE", "The value of one of the environment's fields", repeats: true,
          field: FormField("Values", example: "region=eu-central-1")),
        .value(
          "set-file", "NAME=FILE", "The same from a file, such as ca=FILE", repeats: true, completes: .files,
          field: FormField(
            "Values from files", example: "password=/root/password.txt",
            help: "A name, an equals sign and the file with the value; - as the file asks for the value")),
      ] + changeOptions, formats: OutputFormat.all
    ) { invocation in
      guard let environment = invocation.value("environment") else {
        throw invocation.usage("\(invocation.path) needs --environment NAME")
      }
      let name = invocation.arguments[0]
      var spec = Account.Spec(environment: environment, values: try fieldValues(invocation))
      var sealed: [String: [String: Secret]] = [:]
      try invocation.createSiteIfMissing()
      let isSimulated = try invocation.snapshot.site.spec.simulation != nil
      if !isSimulated, let credentials = try Environment.named(environment).credentials {
        let found = try contents(credentials, invocation, spec.values)
        spec.values = found.values.merging(spec.values) { $1 }
        let secrets = found.credentials.mapValues { Secret($0) }
        let account = Account(metadata: Metadata(name: name, uid: "new", createdAt: .zero), spec: spec)
        do { try check(account, secrets, invocation) } catch let error as EaselError where error.is(.unreachable) {
          Terminal.err("warning: the credentials were not checked: \(error.message)")
        } catch let error as EaselError where error.is(.permissionsMissing) {
          Terminal.err("warning: \(error.message); \(error.advice)")
        }
        sealed = ["account/\(name)": secrets]
      }
      try invocation.perform(.addAccount(name: name, spec: spec), asks: false, secrets: sealed)
    },
    CommandDefinition(
      name: "check", summary: "Ask the environment whether it accepts an account's credentials, and what they lack",
      discussion:
        "With --set, it is also asked for all that the machines of such a cluster need, as it is before a creation.",
      arguments: [accountName],
      options: [
        .value(
          "set", "NAME=VALUE", "The value of one of the cluster's fields", repeats: true,
          field: FormField("Values", example: "region=eu-central-1")), definitionOptions[0],
      ]
    ) { invocation in
      let (account, isSimulated) = try storedAccount(invocation)
      if isSimulated { return Terminal.out("a simulated site has no credentials") }
      if invocation.has("set") || invocation.has("version") { return try preflight(account, invocation) }
      try check(account, nil, invocation)
    },
    accountChoicesCommand,
    CommandDefinition(
      name: "remove", aliases: ["rm", "delete"], summary: "Remove an account that no cluster uses",
      arguments: [accountName], options: changeOptions, formats: OutputFormat.all
    ) { try $0.perform(.removeAccount(name: $0.arguments[0])) },
  ])

/// The named account, and whether its site is simulated.
func storedAccount(_ invocation: Invocation) throws -> (account: Account, isSimulated: Bool) {
  (try invocation.named(Account.self), try invocation.snapshot.site.spec.simulation != nil)
}

/// - Throws: `PermissionsMissing` for credentials that are right but not enough.
private func check(_ account: Account, _ secrets: [String: Secret]?, _ invocation: Invocation) throws {
  let answer = try invocation.site.send(CheckAccount(account, credentials: secrets?.mapValues(SentSecret.init)))
  guard answer.isComplete else {
    throw EaselError(
      .refused, .permissionsMissing, answer.text, advice: Advice(answer.advice))
  }
  Terminal.err(answer.text)
}

private func preflight(_ account: Account, _ invocation: Invocation) throws {
  let environment = try Environment.named(account.spec.environment)
  var request = try clusterRequest(invocation, of: .builtIn(at: .zero), within: Blueprint.supportedMinors)
  request.infrastructure = Cluster.Infrastructure(
    environment: environment.name, account: account.name, values: try pairs(invocation, "set"))
  try invocation.site.send(CheckEnvironment(name: "new-cluster", spec: request.spec))
  Terminal.out("nothing that was checked is missing in \(environment.title) for \(request.version)")
}

/// The credentials from the named file, else from the usual one, else from the keyboard.
private func contents(
  _ credentials: Environment.Credentials, _ invocation: Invocation, _ values: [String: String]
) throws -> CredentialsFile.Contents {
  let file = credentials.file
  if let path = invocation.value("from-file") ?? file.usualPath() {
    if !invocation.has("from-file") { Terminal.err("reading the credentials from \(path)") }
    let text = String(decoding: TextEncoding.utf8(try readFile(path)), as: UTF8.self)
    var origin = CredentialsFile.Origin(path: path == "-" ? nil : path)
    do { return try file.read(text, values, from: origin) } catch let error as EaselError
      where error.field == "auth.password" && Terminal.canAsk
    {
      origin.password = Terminal.askSecret("password: ")
      return try file.read(text, values, from: origin)
    }
  }
  guard Terminal.canAsk, file.canBeTyped else {
    throw EaselError(
      .usage, .noCredentials, "\(invocation.path) needs the account's credentials",
      advice: "use --from-file FILE, with \(file.title)")
  }
  var typed: [String: String] = [:]
  for key in credentials.keys { typed[key] = Terminal.askSecret("\(key): ") ?? "" }
  return CredentialsFile.Contents(credentials: typed)
}
