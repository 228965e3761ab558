internal import EaselAppliance
internal import EaselModel
internal import EaselTerminal

/// The menus of a box's users. Their actions are `user/WORD/NAME`, with the number of a key after it.
extension BoxApp {
  static func userMenu(_ status: BoxStatus) -> Menu {
    let items = status.users.map {
      Menu.Item(
        ActionID(rawValue: "user/open/\($0.name)"), tr("\($0.name): \($0.role.title), SSH keys: \($0.keys.count)"))
    }
    return Menu(tr("Users"), items + [Menu.Item("user/add", tr("Add a user"), key: .character("n"))])
  }

  static func menu(of user: BoxUser) -> Menu {
    func item(_ word: String, _ label: String, key: Character? = nil, number: Int = 0, disabledReason: String? = nil)
      -> Menu.Item
    {
      Menu.Item(
        ActionID(rawValue: "user/\(word)/\(user.name)/\(number)"), label, key: key.map(Key.character),
        disabledReason: disabledReason)
    }
    let keys = user.keys.enumerated().map { number, line in
      let words = line.split(whereSeparator: \.isWhitespace)
      return item(
        "unkey",
        tr(
          "Remove the key ...\(String(words.dropFirst().first?.suffix(10) ?? "")) \(String(words.dropFirst(2).joined(separator: " ").prefix(30)))"
        ), number: number)
    }
    return Menu(
      "\(user.name) (\(user.role.title))",
      [item("edit", tr("Change the role or the password"), key: "e"), item("key", tr("Add an SSH key"), key: "k")]
        + keys
        + [
          item(
            "remove", tr("Remove the user"), key: "D",
            disabledReason: user.name == BoxUser.first.name ? tr("the first one stays") : nil)
        ])
  }

  mutating func chooseForUser(_ action: ActionID, _ status: BoxStatus) -> [Effect<Message>] {
    let words = action.rawValue.split(separator: "/").map(String.init) + ["", ""]
    if words[1] == "add" { page = .form(.user(nil, status)) }
    guard var user = status.users.first(where: { $0.name == words[2] }) else { return [] }
    switch words[1] {
    case "edit": page = .form(.user(user, status))
    case "key": page = .form(.key(of: user))
    case "unkey":
      user.keys = user.keys.enumerated().filter { $0.offset != Int(words[3]) }.map(\.element)
      let dialog = Dialog(
        tr("Remove this key of \(user.name)?"), body: [[Span(tr("It opens no new session."))]], confirm: tr("Remove"))
      page = .confirmation(dialog, .putUser(user, password: nil))
    case "remove":
      let dialog = Dialog(
        tr("Remove \(user.name)?"), body: [[Span(tr("Their password and their keys stop working."))]],
        confirm: tr("Remove"))
      page = .confirmation(dialog, .removeUser(user.name))
    default: page = .menu(Self.menu(of: user))
    }
    return []
  }
}
