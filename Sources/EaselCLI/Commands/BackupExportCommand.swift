import EaselFiles
import EaselSiteAPI

/// Workflows add `backup cluster`.
let clusterBackupCommand = CommandDefinition(
  name: "backup", summary: "Save a snapshot of etcd and a cluster's keys in the site, or verify or export one",
  subcommands: [
    CommandDefinition(
      name: "export", summary: "Write a backup as files that etcd's own tools read",
      discussion:
        "etcd.db is a snapshot for etcdutl; pki.tar has /etc/kubernetes/pki. Neither is encrypted: they contain all Secrets of the\n"
        + "cluster, and the keys of its certificate authorities. Existing files are not overwritten.",
      arguments: [
        ArgumentDefinition(
          name: "BACKUP", help: "The backup's name", completes: .backups,
          field: FormField("Backup", example: "edge-backup-3"))
      ],
      options: [
        .value(
          "to", "DIR", "The directory for the files", completes: .newFiles,
          field: FormField("Folder", example: "/media/stick/backup", isRequired: true))
      ]
    ) { invocation in
      guard let directory = invocation.value("to") else { throw invocation.usage("\(invocation.path) needs --to DIR") }
      let paths = try invocation.site.send(
        ExportBackup(backup: invocation.arguments[0], directory: OperatorFile.absolute(directory)))
      for path in paths { Terminal.out(path) }
      Terminal.err("these files are not encrypted: whoever reads them can administer the cluster")
    }, verifyBackupCommand,
  ])
