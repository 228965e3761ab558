internal import EaselFleet
internal import EaselModel
internal import EaselTerminal

/// The sign, word and colour of a site on every page of a fleet, the most urgent first.
enum SiteMark: Int, CaseIterable, Sendable {
  case critical, silent, warning
  /// Its clusters have no fault, but its order or its reports have a finding.
  case flagged
  case pending, changing, healthy

  init(_ health: SiteStatus.Health) {
    switch health {
    case .critical: self = .critical
    case .silent: self = .silent
    case .warning: self = .warning
    case .pending: self = .pending
    case .changing: self = .changing
    case .healthy: self = .healthy
    }
  }

  init(_ site: SiteStatus) {
    self.init(site.health)
    if !needsAttention, !site.causes.isEmpty { self = .flagged }
  }

  var needsAttention: Bool { rawValue <= Self.flagged.rawValue }

  var style: Style {
    switch self {
    case .critical: .critical
    case .silent, .warning, .flagged: .warning
    case .pending, .changing: .info
    case .healthy: .ok
    }
  }

  var word: String {
    switch self {
    case .critical: tr("critical")
    case .silent: tr("silent")
    case .warning: tr("warning")
    case .flagged: tr("to review")
    case .pending: tr("pending")
    case .changing: tr("changing")
    case .healthy: tr("healthy")
    }
  }

  func sign(in glyphs: GlyphSet) -> String {
    switch self {
    case .critical: "X"
    case .silent: "?"
    case .warning: "!"
    case .flagged: "*"
    case .pending: "."
    case .changing: ">"
    case .healthy: glyphs == .ascii ? "o" : "■"
    }
  }
}

/// How many sites have each mark.
struct MarkCounts: Sendable {
  private var counts = SiteMark.allCases.map { _ in 0 }

  subscript(mark: SiteMark) -> Int {
    get { counts[mark.rawValue] }
    set { counts[mark.rawValue] = newValue }
  }

  var total: Int { counts.reduce(0, +) }
  var marks: [SiteMark] { SiteMark.allCases.filter { self[$0] > 0 } }
  var troubled: Int { marks.filter(\.needsAttention).reduce(0) { $0 + self[$1] } }
  var text: String { marks.map { "\(self[$0]) \($0.word)" }.joined(separator: ", ") }

  mutating func add(_ other: MarkCounts) { for mark in other.marks { self[mark] += other[mark] } }
}

extension RolloutStatus.Entry {
  /// "Deferred" would leave open whether the site has the change.
  var word: String {
    switch result {
    case .deferred: applied ? tr("applied") : tr("not applied")
    case .byStick: tr("by stick")
    default: result.rawValue
    }
  }
}

extension RolloutStatus.Result {
  /// Nil for a site that has no order yet.
  var mark: SiteMark? {
    switch self {
    case .failed: .critical
    case .silent: .silent
    case .deferred: .warning
    case .waiting, .soaking, .byStick: .changing
    case .healthy: .healthy
    case .planned: nil
    }
  }

  var style: Style { mark?.style ?? .muted }
}

extension SiteStatus.Health? {
  var style: Style { map { SiteMark($0).style } ?? .plain }
}
