import EaselConsole
import EaselFiles
import EaselModel
import EaselProcess
import EaselTerminal
import FoundationEssentials
import Glibc

/// Keeps the console's settings and themes in `$XDG_CONFIG_HOME/easel`.
struct PreferenceFiles: Preferences {
  let folder: String
  let themeNames: [String]
  private let themes: ThemeLibrary

  init(_ variables: [String: String]) {
    folder = KeyFile.folder(variables)
    themes = ThemeLibrary(environment: variables, executable: ThisMachine.program())
    themeNames = themes.names
  }

  private var path: String { folder + "/console" }
  private var text: String { String(decoding: (try? InputFile.read(path)) ?? [], as: UTF8.self) }

  func theme(named name: String) throws -> Theme { try themes.load(name) }

  func watchThemes(_ changed: @escaping @Sendable (String) -> Void) { ThemeWatch.start(themes, changed: changed) }

  func settings(problems: inout [String]) -> ConsoleSettings { ConsoleSettings(file: text, problems: &problems) }

  func save(_ settings: ConsoleSettings) throws {
    do {
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      try Data(settings.file(over: text).utf8).write(to: URL(filePath: path), options: .atomic)
    } catch {
      throw EaselError(
        .failed, .settingsNotKept, "saving the settings in \(path): \(error)",
        advice: "they apply until you quit the console")
    }
  }

  func timeZone(at time: Timestamp) -> LocalZone {
    var seconds = time_t(time.milliseconds / 1000)
    var parts = tm()
    guard localtime_r(&seconds, &parts) != nil else { return LocalZone(offset: 0, name: "UTC") }
    return LocalZone(offset: Int(parts.tm_gmtoff), name: parts.tm_zone.map { String(cString: $0) } ?? "local")
  }
}
