internal import EaselModel
internal import EaselPlans
internal import EaselSiteAPI
internal import EaselTerminal

/// A folder with content; its index is read before anything is changed.
struct ContentFolderScreen: FormScreen {
  enum Purpose {
    /// The site's hosts are supplied from it; with the folder from which they are now.
    case supply(String?)
    /// What it holds is copied into the site's content.
    case bringIn
  }

  private let purpose: Purpose
  var form: Form
  private var isReading = false
  private var problem: EaselError?

  init(_ purpose: Purpose) {
    self.purpose = purpose
    var (now, example) = ("", "/media/stick")
    if case .supply(let folder) = purpose { (now, example) = (folder ?? "", "/srv/content") }
    form = Form([
      Field(
        "folder", tr("Folder"), .text(TextField(now, limit: 4096)),
        help: tr(
          "A folder on this machine: content.json, and the Kubernetes binaries and images that it lists."),
        placeholder: example, path: .input)
    ])
  }

  var title: String {
    if case .bringIn = purpose { return tr("Import content") }
    return tr("Set the content folder")
  }
  var tab: RootTab { .content }
  var steps: FormSteps { .only(tr("continue")) }

  mutating func validate() {
    problem = nil
    form.setError(nil, for: "folder")
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    switch action {
    case "form.next":
      let folder = form.text(of: "folder")
      if folder.isEmpty { form.setError(tr("enter a folder"), for: "folder") }
      guard !folder.isEmpty, !isReading else { return [] }
      isReading = true
      problem = nil

      let path = surroundings.files.absolute(folder)
      return [
        .run(
          { environment in
            try environment.files.using([path], writes: false) { try environment.client.send(GetContent(folder: path)) }
              .value
          }, then: Reply.content)
      ]
    default: return []
    }
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    isReading = false
    switch reply {
    case .content(.success(let found)):
      let versions = found.index.kubernetesVersions
      let count = tr(
        found.index.items.count, one: "It lists \(found.index.items.count) file.",
        other: "It lists \(found.index.items.count) files.")
      let offers =
        versions.isEmpty
        ? tr("It is not complete for any Kubernetes version yet.")
        : tr("It is complete for Kubernetes \(versions.joined(separator: ", ")).")
      let intro: [[Span]] = [
        [Span(found.path, .accent)], [], [Span("\(count) \(offers)", versions.isEmpty ? .warning : .plain)],
      ]
      if case .bringIn = purpose {
        let body = intro + [[Span(tr("Missing files are copied and verified."))], []]
        return [
          .ask(
            Dialog(tr("Import this?"), body: body, confirm: tr("Import")),
            [.transfer(.folder(found.path)), .back])
        ]
      }
      let body = intro + [[Span(tr("From now on, hosts install from it; what they already have stays."))], []]
      return [
        .ask(
          Dialog(tr("Use this folder?"), body: body, confirm: tr("Use it")),
          [.submit(ChangeSet(.setContent(folder: found.path)))])
      ]
    case .content(.failure(let error)), .refused(let error): problem = error
    default: break
    }
    return []
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    let said = isReading ? tr("Reading \(form.text(of: "folder")) ...") : problem?.description ?? ""
    form.draw(below: 1, saying: said, isProblem: problem != nil, most: 4, on: canvas)
  }
}
