internal import EaselModel
internal import EaselTerminal

/// The form of a command. It starts with the values in effect, and gives the command only those that have changed.
struct CommandForm {
  var form = Form([])
  /// The command with the values that were given before the form opened.
  let given: CommandCall
  private let asked: [Command.Parameter]
  /// A form of all parameters proposes nothing, as it is opened for any one of them.
  private let takesProposals: Bool
  private var known = KnownValues()
  /// The texts of the fields before the user changed them.
  private var initial: [String: String] = [:]

  /// - Parameter names: the parameters that get a field; nil for all.
  init(_ call: CommandCall, asking names: Set<String>?) {
    given = call
    // A shortcut names its most important option first.
    func position(_ parameter: Command.Parameter) -> Int { call.order.firstIndex(of: parameter.name) ?? -1 }
    let all = call.command.parameters
    asked = names.map { names in all.filter { names.contains($0.name) }.sorted { position($0) < position($1) } } ?? all
    takesProposals = names != nil
    form = Form(asked.map(field))
    for field in form.fields { initial[field.id] = field.text }
  }

  /// The first argument, on which the known values depend.
  var subject: String? {
    guard let first = given.command.parameters.first, first.form == .argument else { return nil }
    return (form[first.name].map(first.values) ?? given.values[first.name])?.first
  }

  /// The values that have no field.
  var fixed: [ValueChange] { changes(in: given, of: given.command.parameters.filter { form[$0.name] == nil }) }

  private func current(_ parameter: Command.Parameter) -> [String]? {
    known.current[parameter.name].map(parameter.shown)
  }

  /// A value that the command gets even if it is in effect.
  private func preset(_ parameter: Command.Parameter) -> [String]? {
    if let values = given.values[parameter.name], !values.isEmpty { return values }
    return takesProposals ? known.proposed[parameter.name] : nil
  }

  private func field(_ parameter: Command.Parameter) -> Field {
    parameter.field(with: preset(parameter) ?? current(parameter) ?? [], current: current(parameter))
  }

  /// Shows what is known. Input of the user stays.
  mutating func take(_ values: KnownValues, adding: Bool) {
    if !adding { known = values }
    known.current.merge(values.current) { $1 }
    known.suggestions.merge(values.suggestions) { $1 }
    for parameter in asked {
      guard var shown = form[parameter.name] else { continue }
      if case let fresh = field(parameter), shown.text == initial[shown.id], shown.text != fresh.text {
        shown = fresh
        initial[shown.id] = fresh.text
      }
      if case let options = known.suggestions[shown.id] ?? [], options != shown.suggestions.options {
        shown.suggestions = Suggestions(options, for: shown.text, isList: parameter.repeats)
      }
      form[shown.id] = shown
    }
  }

  mutating func replaceCurrentValues(by current: [String: [String]]) {
    var values = known
    values.current = current
    take(values, adding: false)
  }

  /// The command for the input; nil if a field is wrong, which is then marked.
  mutating func read() -> CommandCall? {
    var call = given
    for parameter in asked {
      guard let field = form[parameter.name] else { continue }
      let values = valuesToSend(parameter.values(in: field), for: parameter)
      call.values[field.id] = values
      do {
        if !values.isEmpty { try parameter.check(values) }
        form.setError(values.isEmpty && parameter.isRequired ? tr("required") : nil, for: field.id)
      } catch {
        let text = words(for: EaselError(wrapping: error)).trimmingPrefix("\"\(field.label)\": ")
        form.setError(String(text), for: field.id)
      }
    }
    guard let wrong = form.fields.first(where: { $0.error != nil }) else { return call }
    form.focus(on: wrong.id)
    return nil
  }

  private func valuesToSend(_ values: [String], for parameter: Command.Parameter) -> [String] {
    guard let old = current(parameter) ?? parameter.standard.map({ [$0] }) else { return values }
    if parameter.shown(values) == old, !parameter.isRequired, preset(parameter) == nil { return [] }
    if parameter.mergesPairs {
      let keys = old.map { String($0.prefix { $0 != "=" }) + "=" }
      return values + keys.filter { key in !values.contains { $0.hasPrefix(key) } }
    }
    return values.isEmpty ? [parameter.emptyValue].compactMap(\.self) : values
  }

  /// Whether all its fields are settings, of which none has changed.
  func isUnchanged(_ call: CommandCall) -> Bool {
    let options = asked.filter { $0.form != .argument }
    return !options.isEmpty && options.allSatisfy { current($0) != nil && call.values[$0.name] == [] }
  }

  func changes(in call: CommandCall, of parameters: [Command.Parameter]? = nil) -> [ValueChange] {
    (parameters ?? call.command.parameters).compactMap { parameter in
      guard var values = call.values[parameter.name], !values.isEmpty else { return nil }
      if parameter.mergesPairs, current(parameter) != nil { values.removeAll { $0.hasSuffix("=") } }
      return ValueChange(
        label: parameter.label, old: current(parameter).map(parameter.words),
        new: parameter.words(for: parameter.shown(values)))
    }
  }

  /// Nil if the command replaces no known value.
  func replacedValues(in call: CommandCall) -> ReplacedValues? {
    let values = known.current.filter { call.values[$0.key]?.isEmpty == false }
    return values.isEmpty ? nil : ReplacedValues(command: call.command, subject: subject, values: values)
  }

  /// Marks the field that an error names; false if it names none.
  mutating func mark(_ error: EaselError) -> Bool {
    let named = error.message.split { " ,;:".contains($0) }
    guard let parameter = named.compactMap({ word in asked.first { $0.spelling == word } }).first else { return false }
    // Such as "needs --via HOST".
    let isMissing = named.suffix(3).starts(with: ["needs", parameter.spelling[...]])
    form.setError(isMissing ? tr("required") : words(for: error), for: parameter.name)
    form.focus(on: parameter.name)
    return true
  }

  /// An error in the words of the form. A command in its advice stays as it is.
  func words(for error: EaselError) -> String {
    let command = given.command
    return error.each.map { problem in
      guard problem.file == nil else { return problem.description }
      let prefix = "easel \(command.name) "
      let message =
        problem.message.hasPrefix(prefix) ? tr("this \(problem.message.dropFirst(prefix.count))") : problem.message
      let advice = problem.advice.contains("easel ") ? problem.advice : command.inFormWords(problem.advice)
      return command.inFormWords(message) + (advice.hasSuffix("--help") ? "" : advice.prefixed("; "))
    }.joined(separator: ". ")
  }
}
