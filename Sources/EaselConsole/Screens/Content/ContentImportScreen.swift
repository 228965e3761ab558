internal import EaselModel
internal import EaselPlans
internal import EaselSiteAPI
internal import EaselTerminal

/// Asks for a folder with content, shows what its index lists, and starts a transfer that continues on other pages.
struct ContentImportScreen: FormScreen {
  var form = Form([
    Field(
      "folder", tr("Folder"), .text(TextField("", limit: 4096)),
      help: tr("A folder on this machine: content.json, and the Kubernetes binaries and images that it lists."),
      placeholder: "/media/stick", path: .input)
  ])
  private var isReading = false
  private var problem: EaselError?

  var title: String { tr("Import content") }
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
      let body: [[Span]] = [
        [Span(found.path, .accent)], [], [Span("\(count) \(offers)", versions.isEmpty ? .warning : .plain)],
        [Span(tr("Missing files are copied and verified."))], [],
      ]
      let dialog = Dialog(tr("Import this?"), body: body, confirm: tr("Import"))
      return [.ask(dialog, [.transfer(.folder(found.path)), .back])]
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
