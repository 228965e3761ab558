package import EaselModel
package import EaselTerminal

/// The user's themes, settings file and time zone.
package protocol Preferences: Sendable {
  var themeNames: [String] { get }
  /// Loads a theme. Throws an error with a message for people.
  func theme(named name: String) throws -> Theme
  /// Reports the name of each theme file that is written, until the process ends.
  func watchThemes(_ changed: @escaping @Sendable (String) -> Void)
  /// Throws `EaselError`.
  func save(_ settings: ConsoleSettings) throws
  func timeZone(at time: Timestamp) -> LocalZone
}
