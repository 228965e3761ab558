import EaselConsole
import EaselFiles
import EaselModel
import EaselSiteAPI

extension Invocation {
  /// Runs the command after the checks that all verbs share.
  func run() throws {
    try requireWritable()
    try checkOutputs()
    try command.run?(self)
  }

  /// Refuses the paths that no verb may write to.
  func checkOutputs() throws {
    for path in paths(.newFiles) {
      try SiteFiles.protect(from: path)
      guard !OperatorFile.isSpecial(path) else {
        throw EaselError(
          .failed, .fileNotWritten, "\(path) is not a regular file or a folder; nothing was written",
          advice: "choose another name")
      }
      guard !paths(.files).contains(where: { OperatorFile.isSameFile($0, path) }) else {
        throw EaselError(
          .refused, .invalidPath, "\(path) is also an input of this command; nothing was written",
          advice: "choose another file")
      }
    }
  }

  /// With `--read-only`, only the console and the verbs that are known to change nothing may run.
  func requireWritable() throws {
    let verb = path.split(separator: " ").dropFirst().joined(separator: " ")
    let onlyPrints = ["", "help", "completion"].contains(verb) || verb == "kubeconfig" && !has("import")
    guard has("read-only"), !has("dry-run"), !onlyPrints, !Command.readingVerbs.contains(verb) else { return }
    throw EaselError(.refused, .readOnly, "\(path) can change something", advice: "run it without --read-only")
  }

  /// The files that it reads, or writes.
  func paths(_ use: Completes) -> [String] {
    let named = zip(command.arguments, arguments).filter { $0.0.completes == use }.map(\.1)
    let values = command.options.filter { $0.completes == use }.flatMap { option in
      all(option.name).map {
        option.value?.contains("=") == true ? String($0.drop { $0 != "=" }.dropFirst()) : $0
      }
    }
    return (named + values).map(OperatorFile.absolute)
  }
}
