internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Writes a backup of a cluster into a directory, for etcd's own tools.
struct BackupExportScreen: FormScreen {
  private let cluster: String
  var form: Form
  private var isWriting = false
  private var problem: EaselError?

  /// Nil if the cluster has no backup.
  init?(_ cluster: Cluster, _ site: SiteView) {
    let backups = site.snapshot.objects[Backup.self].filter { $0.belongs(to: cluster) }.sorted {
      $0.spec.takenAt > $1.spec.takenAt
    }
    guard let newest = backups.first else { return nil }
    self.cluster = cluster.name
    let options = backups.map {
      Option($0.name, $0.name, detail: tr("\(Words.age($0.spec.takenAt, at: site.now)) ago"))
    }
    form = Form([
      Field(
        "backup", tr("Backup"), .choice(Choice(options, chosen: [newest.name])), help: tr("The newest comes first.")),
      Field(
        "directory", tr("Directory"), .text(TextField("", limit: 4096)),
        help: tr("The files are not encrypted: whoever reads them can administer the cluster."),
        placeholder: "/media/stick/backup"),
    ])
  }

  var title: String { tr("Export a backup of \(cluster)") }
  var tab: RootTab { .clusters }
  var steps: FormSteps { .only(tr("export")) }

  mutating func validate() {
    problem = nil
    form.setError(nil, for: "directory")
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "form.clear" { return startOver() }
    guard action == "form.next", !isWriting, let site = surroundings.environment.site else { return [] }
    let (backup, directory, environment) = (
      form.text(of: "backup"), form.text(of: "directory"), surroundings.environment
    )
    guard directory.hasPrefix("/") else {
      form.setError(tr("enter a path that begins with /"), for: "directory")
      form.focus(on: "directory")
      return []
    }
    isWriting = true
    return [
      .perform {
        await environment.onThread {
          .exported(
            Result(doing: tr("exporting \(backup)")) {
              try site.export(backup: backup, to: directory, as: environment.actor)
            })
        }
      }
    ]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .exported(let result) = reply else { return [] }
    isWriting = false
    switch result {
    case .success(let paths): return [.back, .say(tr("wrote \(paths.joined(separator: ", "))"), isProblem: false)]
    case .failure(let error):
      problem = error
      return []
    }
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    form.draw(
      below: 1, saying: isWriting ? tr("Writing ...") : problem?.description ?? "", isProblem: problem != nil, most: 4,
      on: canvas)
  }
}
