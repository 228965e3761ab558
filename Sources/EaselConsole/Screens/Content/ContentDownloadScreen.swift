internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Which Kubernetes version is to be downloaded into the site's content store; how much it is and where it comes from is said before.
struct ContentDownloadScreen: FormScreen {
  var form = Form([
    Field(
      "version", tr("Kubernetes"), .text(TextField("", limit: 40)),
      help: tr("v1.35 for its newest patch, or a full version such as v1.35.6."), placeholder: "v1.35")
  ])
  private var isAsking = false
  private var problem: EaselError?

  var title: String { tr("Download a Kubernetes version") }
  var tab: RootTab { .content }
  var steps: FormSteps { .only(tr("continue")) }

  mutating func validate() {
    problem = nil
    form.setError(nil, for: "version")
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard action == "form.next", !isAsking else { return [] }
    let version = form.text(of: "version").asVersion
    if version.isEmpty { form.setError(tr("enter a version such as v1.35"), for: "version") }
    guard !version.isEmpty else { return [] }
    (isAsking, problem) = (true, nil)

    return [.send(EstimateDownload(version: version), then: Reply.download)]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    isAsking = false
    switch reply {
    case .download(.success(let found)):
      let body: [[Span]] = [
        [Span(found.description)], [],
        [Span(tr("It is added to this site's content. Repeat an interrupted download to resume it."))], [],
      ]
      return [
        .ask(
          Dialog(tr("Download Kubernetes \(found.version)?"), body: body, confirm: tr("Download")),
          [.transfer(.version(found.version)), .back])
      ]
    case .download(.failure(let error)), .refused(let error): problem = error
    default: break
    }
    return []
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    let said =
      isAsking ? tr("Checking the size of \(form.text(of: "version")) ...") : problem?.description ?? ""
    form.draw(below: 1, saying: said, isProblem: problem != nil, most: 6, on: canvas)
  }
}
