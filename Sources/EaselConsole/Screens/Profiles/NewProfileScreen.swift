internal import struct EaselClusterAPI.Environment
internal import EaselModel
internal import EaselTerminal

/// Creates the folder of a profile: from packs that the user picks and orders, or as the next version of one of the site's.
struct NewProfileScreen: FormScreen {
  var form: Form
  /// Nil for a new profile.
  private let base: Profile?
  /// The packs as they were last marked, to tell whether the marks or the order has changed.
  private var marked: Set<String> = []
  private var problem: EaselError?
  private var isWriting = false

  var title: String { base.map { tr("New version of \($0.stack)") } ?? tr("Build a profile") }
  var tab: RootTab { .profiles }
  var steps: FormSteps { .only(tr("write the folder")) }

  init(_ surroundings: Surroundings) {
    base = nil
    var packs: [Pack] = []
    do { packs = try surroundings.files.packs() } catch { problem = EaselError(wrapping: error) }
    // What works only in one environment comes last.
    let clouds = Set(Environment.all.flatMap(\.packs)).filter { name in
      !Environment.all.allSatisfy { $0.packs.contains(name) }
    }
    let options =
      packs.filter { !clouds.contains($0.name) }.map { Option($0.name, $0.name, detail: $0.description) }
      + packs.filter { clouds.contains($0.name) }.map {
        Option($0.name, $0.name, detail: tr("cloud: \($0.description)"))
      }
    var choice = Choice(options, allowsSeveral: true)
    choice.isSearchable = true
    form = Form([
      Field("name", tr("Name"), .text(TextField("", limit: 40)), help: tr("The profile's name."), placeholder: "shop"),
      Field(
        "packs", tr("Packs"), .choice(choice),
        help: tr("Mark them in the order of their installation."),
        keys: tr("Typing a name moves to it, and Space marks.")),
      Field(
        "order", tr("Order"), .text(TextField("", limit: 1000)),
        help: tr(
          "Edit it to reorder the packs; an @ and a version after a name choose that version. The pod network always comes first."
        )),
      Self.folderField,
    ])
  }

  init(_ profile: Profile, _ site: SiteView) {
    base = profile
    let newest = site.snapshot.profiles.versions(of: profile.stack).last ?? profile
    let digits = newest.spec.version.reversed().prefix(while: \.isNumber).count
    let next = Int(newest.spec.version.suffix(digits).prefix(9)).map {
      "\(newest.spec.version.dropLast(digits))\($0 + 1)"
    }
    form = Form([
      Field(
        "version", tr("Version"), .text(TextField(next ?? "", limit: 40)),
        help: tr("It starts as a copy of \(profile.spec.version). No cluster changes until you roll it out.")),
      Self.folderField,
    ])
    validate()
  }

  private static var folderField: Field {
    Field(
      "folder", tr("Folder"), .text(TextField("", limit: 4096)),
      help: tr("A new folder on this machine, which you can keep in Git."))
  }

  private var order: [String] { form.text(of: "order").split { $0 == " " || $0 == "," }.map(String.init) }

  mutating func validate() {
    problem = nil
    for field in form.fields { form.setError(nil, for: field.id) }
    let folder = base.map { "\($0.stack)-\(form.text(of: "version"))" } ?? form.text(of: "name")
    form["folder"]?.standard = folder
    guard case .choice(var choice)? = form["packs"]?.value else { return }
    func name(_ text: String) -> String { String(text.prefix { $0 != "@" }) }
    if choice.chosen != marked {
      let kept = order.filter { choice.chosen.contains(name($0)) }
      form["order"]?.value = .text(
        TextField((kept + choice.chosen.subtracting(kept.map(name)).sorted()).joined(separator: " "), limit: 1000))
    } else {
      choice.chosen = Set(order.map(name)).intersection(choice.options.map(\.id))
      form["packs"]?.value = .choice(choice)
    }
    marked = choice.chosen
  }

  mutating func perform(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    guard action == "form.next", !isWriting else { return [] }
    validate()
    let required = [
      ("name", tr("enter a name")), ("order", tr("mark at least one pack")), ("version", tr("enter a version")),
    ]
    for (id, text) in required where form[id]?.text.isEmpty == true {
      form.focus(on: id == "order" ? "packs" : id)
      return [.say(text, isProblem: true)]
    }
    isWriting = true
    let origin = base.map(ProfileOrigin.profile) ?? .packs(order, name: form.text(of: "name"))
    let (folder, version) = (form.text(of: "folder"), form["version"]?.text ?? "1.0.0")
    return [.run({ try $0.files.createFolder(folder, from: origin, version: version) }, then: Reply.profileFolder)]
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .profileFolder(let result) = reply else { return [] }
    isWriting = false
    switch result {
    case .success(let folder): return [.replace(ProfileFolderScreen(folder))]
    case .failure(let error):
      problem = error
      return []
    }
  }

  var plainIntro: String? { problem?.description }

  mutating func draw(on canvas: Canvas, _ surroundings: Surroundings) {
    form.draw(below: 0, saying: problem?.description ?? "", isProblem: true, most: 3, on: canvas)
  }
}
