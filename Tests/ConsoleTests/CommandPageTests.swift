import EaselSiteAPI
import EaselTerminal
import Foundation
import Testing

@testable import EaselCLI
@testable import EaselConsole

struct CommandPageTests {
  /// The commands in the engine's advice, with `edge` for each value.
  private func advisedCommands() throws -> Set<String> {
    let folder = URL(filePath: #filePath).deletingLastPathComponent().path + "/../../Sources/EaselEngine"
    let files = try FileManager.default.subpathsOfDirectory(atPath: folder).filter { $0.hasSuffix(".swift") }
    let parts = try files.flatMap {
      try String(contentsOfFile: "\(folder)/\($0)", encoding: .utf8).components(separatedBy: "(easel: \"").dropFirst()
    }
    let commands = parts.map { String($0.prefix { $0 != "\"" }.replacing(/\\\([^)]*\)?/, with: "edge")) }
    return Set(commands.filter { !$0.hasPrefix("edge") })
  }

  @Test func `every command that the engine advises has a page and a title without its syntax`() async throws {
    let (player, _) = try await Player.withCluster { $0.commandLine = EmbeddedCommandLine(site: SiteSession()) }
    let commands = try advisedCommands()
    #expect(commands.count > 40)
    for command in commands.sorted() {
      let page = CommandPage(line: "easel \(command)", player.user.app.surroundings)
      #expect(page?.requests.isEmpty == false && page?.title.contains(/--|easel |VALUE/) == false, "\(command)")
      #expect(page?.title.contains(/one object|another version of/) == false, "\(command)")
    }
    #expect(CommandPage(line: "kubectl get pods", player.user.app.surroundings) == nil)
  }
}
