import CVersions
import Synchronization

/// All that differs by Kubernetes minor. One is built in (assets/kubernetes-versions.json), and content can bring a newer one.
package struct VersionTable: Sendable {
  /// Each change of the table raises it.
  package let revision: Int
  /// What is downloaded when nobody names a version: the newest minor that has run in the lab.
  package let defaultMinor: Int
  /// Oldest first, without a gap. They end before the first row that this build does not fully understand.
  package let minors: [KubernetesMinor]
  /// The version of each built-in pack and the minors that it is offered for, by `NAME@VERSION`.
  package let packs: [String: String]
  /// The versions of the packs by their names, and of the Cluster API providers by their repositories.
  private let pins: [String: String]
  /// The release of the cluster autoscaler for each minor that it is known for.
  package let autoscalers: [KubernetesVersion]
  /// The minor that no longer serves an API version, by `APIVERSION` or `APIVERSION KIND`.
  package let removedAPIs: [String: Int]
  /// The types of the stable kinds: `NAME FIELD:TYPE...`, where `[]T` is a list and `{}T` a map.
  package let schemas: [String]
  /// The file as it was read.
  package let bytes: [UInt8]

  /// Each row states only what differs from the row before it.
  ///
  /// - Throws: `ContentInvalid` for a damaged table, `NewerContent` for another format.
  package init(bytes: [UInt8]) throws {
    guard let file = try? JSON(parsing: bytes), let format = file.format.int else {
      throw Self.invalid("it is not JSON with a format")
    }
    guard format == 1 else {
      throw EaselError(
        .refused, .newerContent, "the version table has format \(format), and this Easel reads 1",
        advice: "upgrade Easel")
    }
    let minors = try Self.minors(file.minors.array ?? [])
    guard let revision = file.revision.int, (1...9999).contains(revision), let standard = file.defaultMinor.int,
      let (first, last) = minors.first.flatMap({ first in minors.last.map { (first, $0) } }), standard >= first.minor
    else { throw Self.invalid("it needs a revision from 1 to 9999, minors, and a defaultMinor among them") }
    (self.bytes, self.revision, self.minors, defaultMinor) = (bytes, revision, minors, min(standard, last.minor))
    packs = (file.packs.object ?? [:]).compactMapValues(\.string).filter { KubernetesMinors($0.value) != nil }
    var pins = (file.providers.object ?? [:]).compactMapValues(\.string)
    for key in packs.keys.sorted(by: NaturalOrder.precedes) {
      guard let mark = key.firstIndex(of: "@") else { continue }
      pins[String(key[..<mark])] = String(key[mark...].dropFirst())
    }
    self.pins = pins.filter { Self.isPlain(.string($0.value)) && !$0.value.contains("/") }
    autoscalers = (file.autoscalers.array ?? []).compactMap { $0.string.flatMap(KubernetesVersion.init) }
    removedAPIs = (file.removedAPIs.object ?? [:]).compactMapValues(\.int)
    schemas = (file.schemas.array ?? []).compactMap(\.string)
  }

  private static func minors(_ rows: [JSON]) throws -> [KubernetesMinor] {
    var (minors, inherited) = ([KubernetesMinor](), [String: JSON]())
    for row in rows {
      guard let own = row.object, let number = row.minor.int, (0...9999).contains(number),
        number == (minors.last?.minor ?? number - 1) + 1
      else { throw invalid("its minors must follow each other without a gap") }
      inherited.merge(own) { $1 }
      inherited["note"] = nil
      guard isPlain(.object(inherited)) else { throw invalid("a value of minor \(number) is not a plain word") }
      let text = Array(JSON.object(inherited).text.utf8)
      // A rule that this build would ignore could break a cluster.
      guard let minor = try? text.withUnsafeBytes({ try JSONReader(texts: 1).decode(KubernetesMinor.self, from: $0) }),
        inherited.count == Mirror(reflecting: minor).children.count, minor.minimumContainerd != nil,
        minor.tools.values.allSatisfy({ KubernetesVersion($0) != nil }),
        minor.etcdStep.isEmpty || KubernetesVersion("v" + minor.etcdStep) != nil
      else { break }
      minors.append(minor)
    }
    return minors
  }

  /// The values become parts of commands, files and addresses.
  private static func isPlain(_ value: JSON) -> Bool {
    if let text = value.string {
      return !text.hasPrefix("-")
        && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "./:_-".contains($0)) }
    }
    return (value.array ?? value.object.map { Array($0.values) } ?? []).allSatisfy(isPlain)
  }

  private static func invalid(_ reason: String) -> EaselError {
    EaselError(
      .refused, .contentInvalid, "the version table is invalid: \(reason)", advice: "take it from a release of Easel")
  }
}

extension VersionTable {
  package static let builtIn: VersionTable = {
    do { return try VersionTable(bytes: Array(String(cString: cversions_table()).utf8)) } catch {
      preconditionFailure("assets/kubernetes-versions.json: \(error)")
    }
  }()

  private static let adopted = Mutex<VersionTable?>(nil)

  /// The newest table that this process has seen. A process serves one site, so that is the site's.
  package static var current: VersionTable { adopted.withLock { $0 } ?? builtIn }

  /// Whether it is newer than another, and still knows all of that one's minors, which clusters may run.
  package func supersedes(_ other: VersionTable) -> Bool {
    revision > other.revision && Set(minors.map(\.minor)).isSuperset(of: other.minors.map(\.minor))
  }

  /// The version of a pack or a provider. This build's values and objects suit only the patches of the release that it has pinned.
  package func pin(of name: String) -> String? {
    guard let own = Self.builtIn.pins[name] else { return nil }
    func series(_ version: String) -> ArraySlice<Substring> { version.split(separator: ".").dropLast() }
    return pins[name].flatMap { series($0) == series(own) ? $0 : nil } ?? own
  }

  /// Makes it the current one, if it supersedes that.
  package func adopt() {
    Self.adopted.withLock { if supersedes($0 ?? .builtIn) { $0 = self } }
  }
}
