/// All verbs, in the order in which help lists them.
let rootCommand: CommandDefinition = CommandDefinition(
  name: "easel",
  summary:
    "Easel creates, scales, upgrades, repairs and deletes Kubernetes clusters on your own machines and in clouds.",
  discussion: "Without a verb it opens the console. Exit status: 0 done, 1 failed, 2 usage, 3 refused by a rule,\n"
    + "4 not found, 5 conflict, 6 timed out while the operation continues, 130 interrupted.",
  options: [
    .value("theme", "NAME", "The console's theme"),
    .flag("plain", "The linear mode, for screen readers and simple terminals"),
    .flag("read-only", "Disable everything that changes something"),
    .flag("no-color", "No colours"),
    .value("content", "DIR", "The content folder of a site created on the start page", completes: .files),
    .flag("version", "Print the version and the build"),
    .flag("print-keys", "Print the console's keys as a file for ~/.config/easel/keys"),
  ],
  subcommands: (group(
    "verbs to inspect", statusCommand, getCommand, describeCommand, logsCommand, eventsCommand, auditCommand,
    metricsCommand, planCommand)
    + group(
      "verbs for clusters", createCommand, applyCommand, kubeconfigCommand, scaleCommand, upgradeCommand,
      rolloutCommand, setCommand, diffCommand, deleteCommand)
    + group(
      "verbs to repair", diagnoseCommand, checkCommand, clusterBackupCommand,
      CommandDefinition(
        name: "renew", summary: "Renew the certificates of a cluster, or the key of its Secrets", subcommands: []),
      removeCommand, adoptCommand, forgetCommand
    )
    + group("verbs for operations", approveCommand, retryCommand, skipCommand, abortCommand)
    + group(
      "verbs for hosts and the site", hostCommand, siteCommand, fleetCommand, contentCommand, applianceCommand,
      doctorCommand,
      engineCommand, serveCommand, boxCommand)
    + group(
      "verbs for controller mode", accountCommand, managementCommand, generateCommand, pauseCommand, resumeCommand,
      moveCommand, imageCommand, clusterAgentCommand)
    + group("verbs about Easel", versionCommand, completionCommand, helpCommand, versionsCommand, manualCommand))
    .addingWorkflowCommands(before: removeCommand.name)
) { try openConsole($0) }.addingRequestCommands()

private func group(_ heading: String, _ verbs: CommandDefinition...) -> [CommandDefinition] {
  verbs.map { verb in
    var verb = verb
    verb.group = heading
    return verb
  }
}
