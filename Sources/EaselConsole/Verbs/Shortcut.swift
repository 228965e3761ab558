internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// An action that is a command with some of its values filled in. Verbs without one are under All commands.
struct Shortcut: Sendable {
  let binding: Binding
  /// The names of the key maps that have it; none for an action of a cluster or a host, which follows its object.
  let screens: [String]
  /// The request whose role it needs; nil for a change that only an administrator may make.
  let request: (any SiteRequest.Type)?
  /// The words after `easel`. `{name}` is the subject, `{path}` comes from the picker, a word in capitals is asked for, and `>` saves the output.
  let line: String
  /// What the picker is for; `{name}` and `{date}` are replaced in a proposed name.
  let path: PathUse?

  init(
    _ action: ActionID, _ key: Character? = nil, _ label: String, hint: String = "", on screens: String = "",
    sends request: (any SiteRequest.Type)? = nil,
    _ line: String, path: PathUse? = nil
  ) {
    binding = Binding(
      action, key.map { [.character($0)] } ?? [], label, hint: hint, group: tr("More"),
      changes: request?.role != .viewer)
    self.screens = screens.split(separator: " ").map(String.init)
    self.request = request
    self.line = line
    self.path = path
  }

  static let all = site + fleet
  static let adoption = "adopt cluster NAME --via HOST --user USER --check-pods ON"

  private static let site = [
    Shortcut(
      "cluster.save-kubeconfig", "K", tr("Save the administrator's kubeconfig"), hint: tr("kubeconfig"),
      "kubeconfig {name} --file {path}", path: .newFile("{name}.kubeconfig")),
    Shortcut(
      "cluster.bundle", nil, tr("Save a support bundle"), sends: CollectSupportFiles.self,
      "diagnose cluster/{name} --bundle {path}", path: .newFile("{name}-support-{date}.tar.gz")),
    Shortcut(
      "cluster.label", nil, tr("Replace its labels"), "set cluster {name} --label LABELS"),
    Shortcut(
      "cluster.manage", nil, tr("Manage it"),
      "adopt cluster {name} --manage"),
    Shortcut(
      "cluster.rediscover", nil, tr("Read its nodes again"),
      "adopt cluster {name} --user USER"),
    Shortcut(
      "cluster.check-pods", nil, tr("Turn the check's pods on or off"),
      "set cluster {name} --check-pods ON"),
    Shortcut(
      "cluster.forget", nil, tr("Forget it, and leave it running"),
      "forget cluster {name}"),
    Shortcut(
      "site.automation", nil, tr("Choose what the site does automatically"), on: "overview settings",
      "site set --renew-certificates ON --repair WHAT --repair-after MINUTES --enforce ITEM --follow-addresses ON --replace-after MINUTES --health-gate ON"
    ),
    Shortcut(
      "site.copies", nil, tr("Choose where copies of the site go"), on: "overview settings",
      "site set --backup-to TARGET --backup-key KEY --backup-volumes ON"),
    Shortcut(
      "site.notify", nil, tr("Choose who is notified of alerts"), on: "overview settings",
      "site set --notify RECEIVER --heartbeat RECEIVER --metrics-file FILE"),
    Shortcut(
      "site.test-notify", nil, tr("Send a test notice"), on: "settings", sends: TestNotifications.self,
      "site test-notify"),
    Shortcut("site.alerts", nil, tr("List the alerts"), on: "overview settings", sends: GetSnapshot.self, "get alerts"),
    Shortcut(
      "site.backup", nil, tr("Back up the site"), on: "overview settings", "site backup {path}",
      path: .newFile("site-{date}.backup")),
    Shortcut(
      "site.backup-every", nil, tr("Change the schedule of backups"), on: "settings",
      "site set --backup-every HOURS"),
    Shortcut(
      "site.verify-backups", nil, tr("Verify the newest backups"), on: "settings", sends: VerifyBackups.self,
      "backup verify"),
    Shortcut(
      "site.history", nil, tr("Change how long operations and backups are kept"), on: "operations settings",
      "site set --keep-operations N --keep-days D"),
    Shortcut("site.upgrade", nil, tr("Upgrade Easel"), on: "settings content", "upgrade site --version VERSION"),
    Shortcut("site.doctor", "C", tr("Check the site and its machine"), on: "settings", sends: CheckSite.self, "doctor"),
    Shortcut(
      "site.report", nil, tr("Save a report for Easel's developers"), on: "settings", sends: CheckSite.self,
      "doctor --report {path}", path: .newFile("easel-report-{date}.json")),
    Shortcut(
      "site.adopt-cluster", nil, tr("Adopt a cluster of kubeadm, or of another site"), on: "overview clusters",
      adoption),
    Shortcut(
      "site.adopt-host", nil, tr("Adopt a host of another site"), on: "hosts",
      "adopt host NAME --address IP --user USER"),
    Shortcut(
      "site.management", nil, tr("Add a management cluster"), on: "clusters accounts",
      "management init NAME --environment NAME --host HOST --kubeconfig FILE"),
    Shortcut("host.set-address", "I", tr("Set the address that it has now"), "host set {name} --address IP"),
    Shortcut(
      "host.trust", nil, tr("Confirm its new key after a reinstallation"), "host trust {name}"),
    Shortcut("host.install-key", nil, tr("Install the site's key on it"), "host key install {name}"),
    Shortcut(
      "host.factory-reset", nil, tr("Reset a box to its factory state"), "host reset {name} --factory"
    ),
    Shortcut(
      "host.bundle", nil, tr("Save a support bundle"), sends: CollectSupportFiles.self,
      "diagnose host/{name} --bundle {path}",
      path: .newFile("{name}-support-{date}.tar.gz")),
    Shortcut("site.host-reject", nil, tr("Refuse a host that has registered itself"), on: "hosts", "host reject NAME"),
    Shortcut("site.host-revoke", nil, tr("End an invitation"), on: "invite", "host revoke INVITATION"),
    Shortcut(
      "audit.verify", "C", tr("Verify that no record was changed"), hint: tr("verify"), on: "audit",
      sends: VerifyAudit.self,
      "audit verify"),
    Shortcut(
      "audit.export", ">", tr("Export all records"), hint: tr("export"), on: "audit", sends: ListAuditRecords.self,
      "audit export >",
      path: .newFile("audit-{date}.jsonl")),
    Shortcut(
      "content.wanted", ">", tr("Save what the site lacks, for a connected machine"), hint: tr("wanted"), on: "content",
      sends: GetWantedContent.self,
      "content wanted --version VERSION --profile NAME >", path: .newFile("wanted.json")),
    Shortcut(
      "content.folder", nil, tr("Set another folder that hosts install from"), on: "content", "site set --content DIR"),
    Shortcut(
      "site.content-remove", "D", tr("Remove a Kubernetes version or a system image"), on: "content",
      "content remove VERSION"),
    Shortcut("site.content-trust-add", nil, tr("Trust a key"), on: "content", "content trust add KEY --name NAME"),
    Shortcut("site.content-trust-remove", nil, tr("Stop trusting a key"), on: "content", "content trust remove NAME"),
    Shortcut(
      "site.content-trust-allow", nil, tr("Allow unsigned content from a host"), on: "content",
      "content trust allow HOST"),
    Shortcut(
      "site.content-trust-deny", nil, tr("Stop allowing unsigned content from a host"), on: "content",
      "content trust deny HOST"),
  ]

  private static let byAction = Dictionary(uniqueKeysWithValues: all.map { ($0.binding.action, $0) })

  static func named(_ action: ActionID) -> Shortcut? { byAction[action] }

  /// The shortcuts of a kind of object.
  static func bindings(of kind: Kind) -> [Binding] { site.map(\.binding).filter { $0.action.kind == kind } }

  static func adding(to map: KeyMap) -> KeyMap {
    map.followed(by: KeyMap(map.name, all.filter { $0.screens.contains(map.name) }.map(\.binding)))
  }

  func applies(to subject: Subject?) -> Bool {
    !line.contains("{name}")
      || subject.map { binding.action.rawValue.hasPrefix($0.kind.rawValue.lowercased() + ".") } == true
  }

  func requests(for subject: Subject?, _ surroundings: Surroundings) -> [Request] {
    guard applies(to: subject) else {
      return [
        .say(
          tr("no site is selected"),
          isProblem: false)
      ]
    }
    let (name, title, date) = (
      subject?.name ?? "", binding.help, TimeWords.current.date(surroundings.environment.clock())
    )
    let words = line.split(separator: " ").filter { $0 != ">" }.map { String($0.replacing("{name}", with: name)) }
    func run(_ path: String?) -> [Request] {
      Self.open(words, title: title, path: path, savesOutput: line.hasSuffix(">"), surroundings).map { [.open($0)] }
        ?? [.say(tr("this console runs no commands"), isProblem: true)]
    }
    guard case .newFile(let proposal)? = path else { return run(nil) }
    return [
      .open(
        FilePicker(
          .newFile(proposal.replacing("{name}", with: name).replacing("{date}", with: date)), title: title, then: run))
    ]
  }

  /// The page of a command that asks for its values in capitals; nil if there is no such verb.
  static func open(
    _ words: [String], title: String? = nil, path: String? = nil, savesOutput: Bool = false,
    _ surroundings: Surroundings
  ) -> CommandScreen? {
    guard var call = CommandCall(words, among: surroundings.environment.commandLine?.commands ?? []) else { return nil }
    let asked = call.values.filter { $1.contains { !$0.isEmpty && $0.allSatisfy(\.isUppercase) } }.keys
    for (name, values) in call.values {
      call.values[name] = asked.contains(name) ? [] : values.map { $0 == "{path}" ? path ?? "" : $0 }
    }
    var screen = CommandScreen(call, title: title, asked: Set(asked), outputPath: savesOutput ? path : nil)
    if path != nil { screen.needsReview = false }
    return screen
  }
}
