internal import EaselTerminal

/// Questions, menus, plans and forms in linear mode.
extension PlainConsole {
  func answer(question words: String) async -> Outcome {
    if let obstacle = user.app.question?.dialog.obstacle {
      say("  " + obstacle)
      await press(.escape)
    } else if let name = user.app.question?.dialog.typedName {
      guard words == name else {
        await press(.escape)
        return .page
      }
      user.type(name)
      await press(.enter, .enter)
    } else {
      await press(words == "yes" ? [.tab, .enter] : [.escape])
    }
    return .page
  }

  func choose(in menu: Menu, _ words: String) async -> Outcome {
    guard words.isDigits else {
      await press(.escape)
      return .page
    }
    guard let number = Int(words), menu.items.indices.contains(number - 1) else {
      say("  " + tr("there is no \(words) here: choose 1 to \(menu.items.count)"))
      return .said
    }
    if let reason = menu.items[number - 1].disabledReason {
      say("  " + tr("not now: \(reason)"))
      return .said
    }
    await press([.home] + Array(repeating: .down, count: number - 1) + [.enter])
    return .page
  }

  // Plans

  /// The commands for a plan before it is confirmed.
  func planWords(_ app: ConsoleApp) -> [String] {
    ["again", "steps", "compare", "command"].filter { word in binding(word).map { app.top.offers($0.action) } ?? false }
  }

  func confirm(_ plan: PlanScreen, _ words: String) async -> Outcome {
    if words == plan.typed ?? "yes" {
      guard plan.awaitsConfirmation else {
        say("  " + tr("nothing was done: this plan cannot be applied"))
        return .said
      }
      guard let name = plan.typed else {
        await press(.tab, .enter)
        return .page
      }
      if !plan.isTyping { await press(.tab) }
      await press(.end, .control("u"))
      user.type(name)
      guard plan.isLastName else {
        await press(.enter)
        say("  " + tr("type one more name"))
        return .said
      }
      await press(.enter, .enter)
      return .page
    }
    if words.isDigits, page.count > 0 { return await open(words) }
    let action = binding(words)?.action
    let isAbout = action?.rawValue.hasPrefix("plan.") == true
    if isAbout || words.hasPrefix("save ") {
      // Letters are text while a name is typed.
      if plan.isTyping { await press(.tab) }
      return isAbout ? await act([words]) ?? .said : await go(words)
    }
    say(
      "  "
        + (plan.typed.map { tr("nothing was done: type \($0) to confirm, or back") }
          ?? tr("nothing was done: type yes to confirm, or back")))
    return .said
  }

  // Forms

  /// One line per field, followed by its error.
  func lines(of form: Form) -> [String] {
    var said: [String] = []
    for (number, field) in form.fields.enumerated() {
      let empty = isChoice(field) ? tr("none selected") : field.emptyText.isEmpty ? tr("empty") : field.emptyText
      let hint = field.placeholder.isEmpty ? empty : tr("\(empty), for example \(field.placeholder)")
      let value = words(of: field).isEmpty ? hint : words(of: field)
      let label = label(field)
      said.append(
        "  \(number + 1). " + (field.isPermanent ? tr("\(label) (permanent): \(value)") : "\(label): \(value)")
          + (field.error.map { "\n     " + tr("WRONG: \($0)") } ?? ""))
    }
    return said
  }

  /// Labels may end in blanks for alignment on a screen.
  private func label(_ field: Field) -> String { field.label.split(separator: " ").joined(separator: " ") }

  /// The value as shown on a screen.
  private func words(of field: Field) -> String {
    if isSecret(field), !field.text.isEmpty { return tr("hidden") }
    guard case .choice(let choice) = field.value else { return field.text }
    return choice.options.filter { choice.chosen.contains($0.id) }.map(\.label).joined(separator: ", ")
  }

  private func isSecret(_ field: Field) -> Bool {
    if case .text(let text) = field.value { text.isSecret } else { false }
  }
  private func isChoice(_ field: Field) -> Bool { if case .choice = field.value { true } else { false } }

  func answer(_ form: Form, _ words: String) async -> Outcome {
    switch words {
    case "next":
      await press(.control("n"))
      return .changes
    case "clear" where user.app.top.draft != nil:
      await press(.control("r"))
      return .page
    case "previous":
      await press(.control("p"))
      return .changes
    case "again": return .page
    case "browse" where form.fields.contains { $0.path != nil }:
      let index = form.focused?.path != nil ? form.focus : form.fields.firstIndex { $0.path != nil } ?? 0
      await press(
        Array(repeating: index < form.focus ? .backTab : .tab, count: abs(index - form.focus)) + [.control("o")])
      return .page
    default: break
    }
    guard words.isDigits else {
      say("  " + tr("type the number of a field, next, previous, again or back"))
      return .said
    }
    guard let number = Int(words), form.fields.indices.contains(number - 1) else {
      say("  " + tr("there is no field \(words): choose 1 to \(form.fields.count)"))
      return .said
    }
    return await fill(form, number - 1)
  }

  private func fill(_ form: Form, _ index: Int) async -> Outcome {
    let field = form.fields[index]
    await press(Array(repeating: index < form.focus ? .backTab : .tab, count: abs(index - form.focus)))
    say("  \(field.help)")
    switch field.value {
    case .text:
      let question =
        field.text.isEmpty
        ? label(field) : tr("\(label(field)) (now \(words(of: field)); Enter keeps it, - clears it)")
      say(options: user.app.top.plainForm?.focused?.suggestions.options ?? [])
      if isSecret(field) { user.app.environment.process.hideInput(true) }
      defer { if isSecret(field) { user.app.environment.process.hideInput(false) } }
      guard let value = await ask(question), !value.isEmpty else {
        say("  " + tr("nothing was changed"))
        return .said
      }
      await press(.end, .control("u"))
      user.type(value == "-" ? "" : value)
      await user.settle()
    case .flag: await press(.space)
    case .choice(let choice): return await choose(choice, label(field))
    }
    return .changes
  }

  /// What is known to be possible for a text.
  private func say(options: [Option]) {
    for option in options.prefix(20) {
      say("    " + option.label + (option.detail.isEmpty ? "" : ", \(option.detail)"))
    }
    let more = options.count - 20
    if more > 0 { say("    " + tr(more, one: "and \(more) more", other: "and \(more) more")) }
  }

  private func choose(_ choice: Choice, _ label: String) async -> Outcome {
    let options = choice.options
    // If values are numbers, they could be confused with positions.
    let hasNumbers = options.contains { !$0.label.isDigits }
    for (number, option) in options.enumerated() {
      let mark = choice.chosen.contains(option.id) ? [tr("chosen")] : []
      let detail = option.disabledReason.map { tr("not possible: \($0)") } ?? option.detail
      let said = [option.label] + mark + (detail.isEmpty ? [] : [detail])
      say("    " + (hasNumbers ? "\(number + 1). " : "") + said.joined(separator: ", "))
    }
    let text = await ask(choice.allowsSeveral ? tr("\(label) (a number or a name selects or deselects)") : label) ?? ""
    let words = text.split { $0 == " " || $0 == "," }.map(String.init)
    let places = words.map { word -> Int? in
      if let named = options.firstIndex(where: { $0.label == word || $0.id == word }) { return named }
      return hasNumbers ? Int(word).map { $0 - 1 } : nil
    }
    let known = places.compactMap { $0 }.filter(options.indices.contains)
    guard !words.isEmpty, known.count == words.count, known.count == 1 || choice.allowsSeveral else {
      let values = hasNumbers ? tr("a number from 1 to \(options.count)") : options.map(\.label).joined(separator: ", ")
      say("  " + tr("nothing was changed: type \(values)"))
      return .said
    }
    for place in known {
      if let reason = options[place].disabledReason {
        say("  " + tr("not possible: \(reason)"))
      } else if choice.isInline {
        await press(Array(repeating: .right, count: (place + options.count - choice.scroll.selected) % options.count))
      } else {
        await press([.home] + Array(repeating: .down, count: place) + [.space])
      }
    }
    return .changes
  }
}
