internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

extension RequestScreen {
  /// Gives the site a new kubeconfig for a cluster in controller mode.
  static func importKubeconfig(for cluster: String) -> RequestScreen {
    let form = Form([
      Field(
        "file", tr("File"), .text(TextField("", limit: 4096)),
        help: tr("For example /etc/kubernetes/admin.conf of a control plane. It is tried first, and stored encrypted."),
        placeholder: "/media/stick/admin.conf", path: .input),
      Field(
        "context", tr("Context"), .text(TextField("", limit: 253)),
        help: tr("Leave it empty for the file's current context.")),
    ])
    return RequestScreen(
      title: tr("Import a kubeconfig for \(cluster)"), tab: .clusters, form: form, required: ["file"]
    ) { texts, environment, command in
      let file = texts["file"] ?? ""
      command = "easel kubeconfig \(cluster) --import \(file.shellWord)"
      let kubeconfig = try environment.files.kubeconfig(at: file, context: texts["context"])
      return try environment.client.send(ImportKubeconfig(cluster: cluster, kubeconfig: kubeconfig, file: file))
    }
  }

  /// Writes a kubeconfig with a short-lived certificate of the user's own.
  static func personalKubeconfig(for cluster: String) -> RequestScreen {
    let form = Form([
      Field(
        "file", tr("File"), .text(TextField("", limit: 4096)),
        help: tr("A new file on this machine, which only you can read."), standard: "\(cluster).kubeconfig",
        path: .newFile("\(cluster).kubeconfig")),
      Field(
        "ttl", tr("Valid for"), .text(TextField("", limit: 20)),
        help: tr("From 10m to 24h. It has your name, and the rights of your role."), standard: "8h"),
    ])
    return RequestScreen(
      title: tr("Save a personal kubeconfig for \(cluster)"), tab: .clusters, form: form, required: []
    ) { texts, environment, command in
      let (file, ttl) = (environment.files.absolute(texts["file"] ?? ""), texts["ttl"] ?? "")
      command = "easel kubeconfig \(cluster) --personal --ttl \(ttl.shellWord) --file \(file.shellWord)"
      let credential = try environment.client.send(IssueCredential(cluster: cluster, ttl: ttl))
      try environment.files.write(credential.kubeconfig.secret, to: file)
      return tr("wrote \(file); it is valid until \(credential.expiresAt.description)")
    }
  }

  /// Writes a backup of a cluster into a directory, for etcd's own tools. Nil if the cluster has no backup.
  static func exportBackup(of cluster: Cluster, _ site: SiteView) -> RequestScreen? {
    let backups = site.snapshot.objects[Backup.self].filter { $0.belongs(to: cluster) }.sorted {
      $0.spec.takenAt > $1.spec.takenAt
    }
    guard let newest = backups.first else { return nil }
    let options = backups.map {
      Option($0.name, $0.name, detail: tr("\(Words.age($0.spec.takenAt, at: site.now)) ago"))
    }
    let form = Form([
      Field(
        "backup", tr("Backup"), .choice(Choice(options, chosen: [newest.name])), help: tr("The newest comes first.")),
      Field(
        "directory", tr("Directory"), .text(TextField("", limit: 4096)),
        help: tr("The files are not encrypted: whoever reads them can administer the cluster."),
        placeholder: "/media/stick/backup", path: .outputFolder),
    ])
    return RequestScreen(
      title: tr("Export a backup of \(cluster.name)"), tab: .clusters, form: form, required: ["directory"]
    ) { texts, environment, command in
      let request = ExportBackup(
        backup: texts["backup"] ?? "", directory: environment.files.absolute(texts["directory"] ?? ""))
      command = "easel backup export \(request.backup) --to \(request.directory.shellWord)"
      return tr("wrote \(try environment.client.send(request).joined(separator: ", "))")
    }
  }
}
