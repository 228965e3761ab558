internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Gives the site a new kubeconfig for a cluster in controller mode.
struct KubeconfigScreen: FormScreen {
  private let cluster: Cluster
  var form: Form
  private var isTrying = false
  private var problem: EaselError?

  init(_ cluster: Cluster) {
    self.cluster = cluster
    form = Form([
      Field(
        "file", tr("File"), .text(TextField("", limit: 4096)),
        help: tr("For example /etc/kubernetes/admin.conf of a control plane. It is tried first, and stored encrypted."),
        placeholder: "/media/stick/admin.conf"),
      Field(
        "context", tr("Context"), .text(TextField("", limit: 253)),
        help: tr("Leave it empty for the file's current context.")),
    ])
  }

  var title: String { tr("Import a kubeconfig for \(cluster.name)") }
  var tab: RootTab { .clusters }
  var steps: FormSteps { .only(tr("import")) }

  mutating func validate() {
    problem = nil
    form.setError(nil, for: "file")
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "form.clear" { return startOver() }
    guard action == "form.next", !isTrying else { return [] }
    let (file, context) = (form.text(of: "file"), form.text(of: "context"))
    guard !file.isEmpty else {
      form.setError(tr("required"), for: "file")
      form.focus(on: "file")
      return []
    }
    isTrying = true
    let (cluster, environment, accounts) = (cluster, surroundings.environment, surroundings.services.accounts)
    return [
      .perform {
        await environment.onThread {
          .kubeconfig(
            Result(doing: tr("reading \(file)")) {
              try accounts.kubeconfig(at: file, context: context.isEmpty ? nil : context, for: cluster)
            })
        }
      }
    ]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    switch reply {
    case .kubeconfig(.success(let secret)):
      isTrying = false
      var changes = ChangeSet(.setKubeconfig(cluster: cluster.name))
      changes.secrets = [cluster.name: ["kubeconfig": secret]]
      return [.submit(changes)]
    case .kubeconfig(.failure(let error)), .refused(let error): (isTrying, problem) = (false, error)
    default: break
    }
    return []
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    let text = isTrying ? tr("Asking \(cluster.name) ...") : problem?.description ?? ""
    form.draw(below: 1, saying: text, isProblem: problem != nil, most: 4, on: canvas)
  }
}
