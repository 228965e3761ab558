import EaselFiles
import EaselSiteAPI

extension CommandDefinition {
  /// The verb that a request declares.
  init(_ request: any CommandRequest.Type) {
    let declared = request.command.arguments
    let positional = declared.filter { $0.form != .option }
    self.init(
      name: request.command.path.last ?? "", summary: request.command.summary,
      arguments: positional.map {
        ArgumentDefinition(
          name: $0.placeholder, help: $0.help, required: $0.form != .optional, repeats: $0.form == .repeated,
          completes: $0.value == .text ? .nothing : $0.value == .path ? .newFiles : .files,
          field: FormField($0, of: request.command))
      },
      options: declared.filter { $0.form == .option }.map {
        .value($0.name, $0.placeholder, $0.help, field: FormField($0, of: request.command))
      }
    ) { invocation in
      var values = invocation.values
      for (index, argument) in positional.enumerated() {
        values[argument.name] = Array(
          invocation.canonicalArguments.dropFirst(index).prefix(argument.form == .repeated ? .max : 1))
      }
      for argument in declared where argument.value != .text {
        values[argument.name] = try values[argument.name]?.map(
          argument.value == .path ? OperatorFile.absolute : textOrFile)
      }
      if case let reply = try invocation.send(request.init(values: values)), !reply.isEmpty { Terminal.out(reply) }
    }
  }

  /// Adds the verbs that requests declare, unless they have a place already.
  func addingRequestCommands() -> CommandDefinition {
    SiteRequests.commands.reduce(into: self) { $0.add($1, at: $1.command.path[...]) }
  }

  private mutating func add(_ request: any CommandRequest.Type, at path: ArraySlice<String>) {
    if let index = subcommands.firstIndex(where: { $0.name == path.first }) {
      if path.count > 1 { subcommands[index].add(request, at: path.dropFirst()) }
    } else if path.count == 1 {
      subcommands.append(CommandDefinition(request))
    }
  }
}

extension FormField {
  fileprivate init(_ argument: RequestArgument, of command: RequestCommand) {
    let label = argument.label
    switch (command.path.last, argument.name) {
    case ("reject", _): self.init(label, example: "box2", source: .pendingHosts)
    case ("revoke", _): self.init(label, example: "7c1e9a40", source: .invitations)
    case (_, "folder"): self.init(label, example: "/media/stick/content")
    case (_, "version"): self.init(label, example: "v1.34.2", source: .versions)
    case (_, "key"): self.init(label, example: "content.key.pub")
    case (let verb, "name"): self.init(label, example: "headquarters", source: verb == "remove" ? .trustedKeys : nil)
    case (let verb, "hosts"): self.init(label, example: "dl.k8s.io", source: verb == "deny" ? .trustedHosts : nil)
    default: self.init(label)
    }
  }
}

extension Invocation {
  fileprivate func send(_ request: some CommandRequest) throws -> String { try site.send(request) }
}

/// The text of a file, if the word names one.
func textOrFile(_ word: String) throws -> String {
  try InputFile.read(OperatorFile.absolute(word)).map { String(decoding: $0, as: UTF8.self) } ?? word
}
