internal import EaselTerminal

/// The keys of pages with forms: none of them is a character.
enum FormKeys {
  static let keys = KeyMap(
    "form",
    [
      Binding(
        "form.next", [.control("n"), .pageDown], tr("Next step, or the plan"), hint: tr("next step"), group: tr("Form")),
      Binding(
        "form.previous", [.control("p"), .pageUp], tr("Previous step"), hint: tr("previous step"), group: tr("Form")),
      Binding(
        "form.clear", [.control("r")], tr("Start over; press again to restore your input"), hint: tr("start over"),
        group: tr("Form")),
      Binding(
        "form.browse", [.control("o")], tr("Choose the path on a stick or in a folder"), hint: tr("browse"),
        group: tr("Form")),
      Binding(
        "form.versions", [.control("f")], tr("Look for newer versions to download"), hint: tr("newer versions"),
        group: tr("Form")),
    ])

  /// The keys of a page with a form, with the names used there.
  static func of(_ map: KeyMap, _ screen: any ConsoleScreen) -> KeyMap {
    let steps = screen.steps
    let own = map.filtered {
      switch $0 {
      case "form.previous": steps.hasPrevious
      case "form.clear": screen.draft != nil
      case "form.browse": screen.plainForm?.focused?.path != nil
      case "form.versions": (screen as? any VersionForm)?.offer.canLook == true
      default: true
      }
    }
    return KeyMap(
      own.name,
      own.bindings.map { binding in
        var binding = binding
        if binding.action == "form.next" {
          binding.hint = steps.next
          if steps.isOnly { binding.help = tr("Continue") }
        }
        return binding
      })
  }

  /// The keys of the focused field and for moving between fields, for help.
  static func field(of form: Form, _ book: KeyBook) -> KeyMap {
    let move = book["move"]
    let (up, down) = (move.keys(for: "move.up"), move.keys(for: "move.down"))
    let group = tr("This field")
    var bindings: [Binding] = []
    switch form.focused?.value {
    case .choice(let choice) where choice.isInline:
      bindings = [
        Binding("field.choose", [.space, .left, .right], tr("The next or the previous choice"), group: group)
      ]
    case .choice(let choice):
      bindings = [
        Binding("field.up", up, tr("Previous entry; on the first, the previous field"), group: group),
        Binding("field.down", down, tr("Next entry; on the last, the next field"), group: group),
        Binding(
          "field.choose", [.space],
          choice.allowsSeveral ? tr("Mark or unmark") : tr("Choose; 1 to 9 choose directly"), group: group),
      ]
    case .flag:
      bindings = [Binding("field.flag", [.space, .left, .right], tr("Yes or no"), group: group)]
    case .text, nil:
      bindings = [
        Binding("field.cursor", [.left, .right, .home], tr("Move the cursor"), group: group),
        Binding("field.end", [.end], tr("To the end; in an empty field, fill in the default"), group: group),
        Binding("field.delete", [.backspace, .delete], tr("Delete a character"), group: group),
        Binding("field.clear", [.control("u"), .control("w")], tr("Delete to the start, or a word"), group: group),
      ]
    }
    if form.focused?.suggestions.options.isEmpty == false {
      bindings.append(
        Binding("field.take", [.up, .down], tr("Move in the list, where Space takes a value"), group: group))
    }
    if form.focused?.completes == true {
      bindings.append(
        Binding("field.complete", [.tab], tr("Complete, or list the choices"), group: group))
    }
    if form.fields.count > 1 {
      bindings += [
        Binding("field.next", [.tab] + (form.takesText ? [.down] : []), tr("Next field"), group: group),
        Binding("field.previous", [.backTab] + (form.takesText ? [.up] : []), tr("Previous field"), group: group),
      ]
    }
    bindings += [
      Binding(
        "field.enter", [.enter], form.fields.count > 1 ? tr("Next field; on the last, next step") : tr("Continue"),
        group: group)
    ]
    return KeyMap("field", bindings)
  }

  /// The global keys that work while the field has the focus.
  static func global(of form: Form, _ book: KeyBook) -> KeyMap {
    let map = book["global"].filtered { !["open", "tab.next", "tab.previous"].contains($0) }
    return form.takesText ? map.untyped.without(.backspace) : map
  }

  /// How to move between fields, for help.
  static let note =
    tr(
      """
      Tab and the arrows move and change nothing; Space chooses. Enter continues, Esc leaves. Your input for a new \
      cluster, a new host or scaling is kept. \
      A dimmed value is the default of an empty field; End fills it in so that you can edit it.
      """)
}

/// Assigns validation errors to the fields of a form.
struct FieldPaths {
  /// Field ids by path prefix.
  let fields: [(path: String, id: String)]

  /// Shows each error at its field; returns the errors without one.
  func show(_ errors: [EaselErrorText], on form: inout Form) -> [EaselErrorText] {
    var rest: [EaselErrorText] = []
    for error in errors {
      guard let match = fields.first(where: { error.path.hasPrefix($0.path) }), form[match.id] != nil else {
        rest.append(error)
        continue
      }
      if form[match.id]?.error == nil { form.setError(error.text, for: match.id) }
    }
    return rest
  }
}

/// A validation error, as shown on a form.
struct EaselErrorText: Error {
  var path: String
  var text: String
}

/// The position of a form in a sequence.
struct FormSteps {
  /// The name of the next step.
  var next = tr("next step")
  var hasPrevious = true
  /// Whether it is the only form.
  var isOnly = false

  /// For a single form.
  static func only(_ next: String) -> FormSteps { FormSteps(next: next, hasPrevious: false, isOnly: true) }
}
