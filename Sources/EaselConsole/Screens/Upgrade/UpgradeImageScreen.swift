internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Upgrades a cluster of boxes to an image of the site's content.
struct UpgradeImageScreen: FormScreen {
  private let cluster: Cluster
  private let images: [OSImage]
  var form: Form
  var title: String { tr("Upgrade \(cluster.name)") }
  var tab: RootTab { .clusters }
  var steps: FormSteps { .only(tr("plan")) }

  init(_ cluster: Cluster, _ surroundings: Surroundings) {
    self.cluster = cluster
    let site = surroundings.site?.snapshot
    let isUnfinished = site?.behind(cluster).isEmpty == false
    images = (surroundings.site?.details.content?.images ?? []).filter { image in
      cluster.spec.image?.canReach(image.reference) == true && (isUnfinished || image.reference != cluster.spec.image)
    }.sorted { $0.reference.version > $1.reference.version }
    let boxes = site?.hosts.filter { $0.status.cluster == cluster.name }.compactMap(\.appliance) ?? []
    let failed = Set(boxes.flatMap(\.failedVersions))
    let options = images.map { image in
      var spec = cluster.spec
      spec.use(image)
      let detail = tr("Kubernetes \(image.kubernetesVersion.description)")
      return Option(
        image.reference.description, image.reference.description,
        detail: failed.contains(image.reference.version) ? tr("\(detail); a box has fallen back from it") : detail,
        disabledReason: ClusterValidation.checkChange(from: cluster.spec, to: spec).first?.message)
    }
    form = Form([
      Field(
        "image", tr("Image"),
        .choice(Choice(options, chosen: Set(options.filter { $0.disabledReason == nil }.prefix(1).map(\.id)))),
        help: tr("Each box reboots once, the control planes first. One whose node does not become Ready falls back.")),
      ScheduleField.field(for: cluster),
    ])
  }

  mutating func validate() {}

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard action == "form.next" else { return [] }
    guard let image = images.first(where: { $0.reference.description == form.text(of: "image") }) else {
      return [.say(images.isEmpty ? Self.noImages : tr("choose an image first"), isProblem: true)]
    }
    var spec = cluster.spec
    spec.use(image)
    var intent = Intent.changeCluster(name: cluster.name, spec: spec, expecting: cluster.metadata.generation)
    if let site = surroundings.site { intent = intent.onto(site, from: cluster.spec) }
    return [
      .open(
        PlanScreen(
          intent.at(ScheduleField.schedule(in: form)),
          title: tr("Upgrade \(cluster.name) to \(image.reference.description)"), confirm: tr("Upgrade"),
          tab: tab))
    ]
  }

  private var head: String { tr("\(cluster.name) runs \(cluster.spec.image?.description ?? "-"). Upgrade to") }
  private static let noImages = tr(
    "The site has no newer image. Add one on the Content tab, or from a stick in the box's menu.")

  var plainIntro: String? { images.isEmpty ? Self.noImages : head }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    canvas.text(head, x: 1, .heading)
    let body = canvas.part(Rect(x: 1, y: 2, width: canvas.width - 2, height: canvas.height - 2))
    if images.isEmpty { body.paragraph(Self.noImages, .muted) } else { form.draw(on: body) }
  }
}
