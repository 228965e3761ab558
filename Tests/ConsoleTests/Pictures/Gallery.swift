import EaselModel
import EaselTerminal
import Foundation
import Testing

@testable import EaselCLI
@testable import EaselConsole

/// Writes a picture of each page that it is shown, or finds by trying every tab and action. It confirms nothing.
final class Gallery {
  static let sizes = [Size(width: 80, height: 24), Player.laptop, Size(width: 200, height: 60)]
  private static let themes = ["dark", "light"]

  private let folder: String
  private let pictures: [Picture]
  private var names: [String] = []
  private var explored: Set<String> = []
  private(set) var screenTypes: Set<String> = []

  init(folder: String) throws {
    self.folder = folder
    pictures = try Self.themes.map(Picture.init)
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
  }

  func add(_ app: some Application, as title: String) throws {
    let name = title.lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: "-")
    guard !names.contains(name) else { return }
    names.append(name)
    for size in Self.sizes {
      var app = app
      _ = app.handle(.resized(size))
      // A page learns its size from the first drawing.
      app.draw(on: Grid(size: size).canvas)
      let grid = Grid(size: size)
      app.draw(on: grid.canvas)
      if size == Self.sizes[2] { expectUseOfRoom(grid, name) }
      for (theme, picture) in zip(Self.themes, pictures) {
        try Data(picture.svg(of: grid).utf8).write(
          to: URL(filePath: "\(folder)/\(name).\(size.width)x\(size.height).\(theme).svg"))
      }
    }
  }

  func add(_ player: Player, as title: String? = nil) throws {
    screenTypes.insert(String("\(type(of: player.open))".prefix { $0 != "<" }))
    let dialog = player.user.app.question == nil ? "" : "question"
    try add(player.user.app, as: title ?? "\(kind(of: player)) \(player.open.title) \(dialog)")
  }

  private func expectUseOfRoom(_ grid: Grid, _ name: String) {
    let rows = grid.text.split(separator: "\n", omittingEmptySubsequences: false)
    let empty = rows.count { $0.allSatisfy(" │".contains) }
    let hidesLines = grid.text.contains(" more ─") || rows.contains { $0.hasSuffix("█│") }
    #expect(!hidesLines || 3 * empty <= rows.count, "\(name) hides lines, and leaves \(empty) rows empty")
  }

  private func kind(of player: Player) -> String {
    let screen = player.open
    let name = Words.reason(String("\(type(of: screen))".prefix { $0 != "<" })).replacing(" screen", with: "")
    return "\(name) \(screen.tabs.map { $0.titles[$0.selected] } ?? "") \(screen.flowStep ?? "")"
  }

  /// Adds the player's page, and all that can be reached from it.
  func explore(_ player: Player) async throws {
    while (player.open as? CommandScreen)?.wantsTicks == true { await player.look() }
    (player.open as? CommandScreen)?.session?.cancel()
    while EaselCLI.Terminal.embedded != nil { try await Task.sleep(for: .milliseconds(10)) }
    guard player.user.app.menu == nil, !player.shows(FakeServices.unavailable.message) else { return }
    try add(player)
    guard player.user.app.question == nil, explored.insert(kind(of: player)).inserted else { return }
    for action in actions(of: player) {
      let next = Player(copying: player)
      await next.act(action)
      try await explore(next)
    }
  }

  private func actions(of player: Player) -> [ActionID] {
    let screen = player.open
    if screen is CommandScreen || screen is FilePicker || screen is PlanScreen { return [] }
    if screen.plainForm != nil { return ["form.next"] }
    let app = player.user.app
    let listed = app.palette.items.filter { $0.disabledReason == nil }.map(\.action)
    let new = listed.filter { explored.insert("action \($0.rawValue)").inserted }
    return (app.tabs == nil ? [] : ["tab.next"]) + (app.keys.has("open") && !screen.isFlow ? ["open"] : []) + new
  }

  func writeIndex() throws {
    let sections = names.sorted().map { name in
      let images = Self.sizes.flatMap { size in
        Self.themes.map { "<img loading=\"lazy\" src=\"\(name).\(size.width)x\(size.height).\($0).svg\">" }
      }
      return "<h2>\(name)</h2>\n" + images.joined(separator: "\n")
    }
    try Data(("<!doctype html>\n" + sections.joined(separator: "\n")).utf8).write(
      to: URL(filePath: folder + "/index.html"))
  }
}
