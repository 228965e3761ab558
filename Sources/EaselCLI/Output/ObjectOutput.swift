import EaselModel
import EaselSiteAPI
import EaselYAML
import Synchronization

/// The output format.
enum OutputFormat: String {
  case table, wide, json, yaml, name

  /// The formats of commands that list or change objects.
  static let all: [OutputFormat] = [.json, .yaml, .wide, .name]
  static let structures: [OutputFormat] = [.json, .yaml]

  /// Whether complete objects are printed, for a program.
  var isStructured: Bool { self == .json || self == .yaml }

  /// Whether a program reads standard output, so that messages go to standard error.
  var isForPrograms: Bool { isStructured || self == .name }
}

/// Prints objects of one type: a single one as itself, several as a list.
///
/// - Parameter isPart: whether the list was filtered.
func printObjects(
  _ objects: [any Resource], type: Kind, single: Bool, in snapshot: SiteSnapshot, format: OutputFormat,
  isPart: Bool = false
) throws {
  switch format {
  case .json, .yaml:
    if single, let object = objects.first { return try printObject(object, format: format) }
    let records = objects.map { Record($0) }
    Terminal.out(
      trimmed(format == .yaml ? try ManifestWriter.yaml(list: records) : try ManifestWriter.json(list: records)))
  case .name: for object in objects { Terminal.out("\(type.singular)/\(object.name)") }
  case .table, .wide:
    if type == .alert, objects.isEmpty, !snapshot.engineRuns {
      Terminal.err("No engine runs, so no alert is raised. The Overview and easel status show what is wrong now.")
    }
    guard !objects.isEmpty else {
      Terminal.err(isPart ? "No \(type.plural) match." : "There are no \(type.plural).")
      return
    }
    Terminal.out(table: table(of: type, objects, in: snapshot, wide: format == .wide))
  }
}

/// Prints one object as JSON or YAML, as files hold it.
func printObject(_ object: any Resource, format: OutputFormat) throws {
  let record = Record(object)
  printDocument(format == .yaml ? try ManifestWriter.yaml(record) : try ManifestWriter.json(record), format)
}

/// Prints any value as JSON or YAML.
func printValue(_ value: some Encodable, format: OutputFormat) throws {
  printDocument(format == .yaml ? try ManifestWriter.yaml(value: value) : try ManifestWriter.json(value: value), format)
}

private let hasPrinted = Atomic<Bool>(false)

private func printDocument(_ text: String, _ format: OutputFormat) {
  if hasPrinted.exchange(true, ordering: .relaxed), format == .yaml { Terminal.out("---") }
  Terminal.out(trimmed(text))
}

private func trimmed(_ text: String) -> String { text.hasSuffix("\n") ? String(text.dropLast()) : text }

/// A list as `-o json` prints it.
struct ItemList<Item: Encodable>: Encodable {
  var kind = "List"
  var items: [Item]
}

extension Invocation {
  var format: OutputFormat { value("output").flatMap(OutputFormat.init) ?? .table }

  /// Prints a value as JSON or YAML if that was asked for, and its text otherwise.
  func print(_ value: some Encodable, orText text: () throws -> Void) throws {
    try format.isStructured ? printValue(value, format: format) : text()
  }
}
