internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Asks for the address that a host has now, verifies it, and opens the plan.
struct AddressScreen: FormScreen {
  private let host: Host
  var form: Form
  private var isAsking = false
  private var problem: EaselError?

  init(_ host: Host) {
    self.host = host
    form = Form([
      Field(
        "address", tr("Address"), .text(TextField("", limit: 60)),
        help: tr("The IP address that the host has now. Change it on the host first."), placeholder: host.spec.address)
    ])
  }

  var title: String { tr("Set the address of \(host.name)") }
  var tab: RootTab { .hosts }
  var steps: FormSteps { .only(tr("continue")) }

  mutating func validate() {
    problem = nil
    form.setError(nil, for: "address")
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    if action == "form.clear" { return startOver() }
    guard action == "form.next", !isAsking else { return [] }
    let address = form.text(of: "address")
    guard !address.isEmpty else {
      form.setError(tr("required"), for: "address")
      return []
    }
    isAsking = true
    return [.send(RelocateHost(host: host.name, address: address), then: Reply.relocated)]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .relocated(let result) = reply else { return [] }
    isAsking = false
    switch result {
    case .success(let spec):
      return [
        .open(PlanScreen(.changeAddresses([host.name: spec]), title: title, confirm: tr("Set the address"), tab: tab))
      ]
    case .failure(let error):
      problem = error
      return []
    }
  }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    let text = isAsking ? tr("Logging in to \(host.name) ...") : problem?.description ?? ""
    form.draw(below: 1, saying: text, isProblem: problem != nil, most: 4, on: canvas)
  }
}
