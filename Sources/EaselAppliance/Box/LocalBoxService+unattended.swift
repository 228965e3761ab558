import EaselModel
import Glibc

/// What a box does without a person. The consoles show its progress and its failure.
extension LocalBoxService {
  static let answers = state + "/answers.yaml"

  func answersOnStick() throws -> (path: String, answers: BoxAnswers)? {
    let path = try Program.run([Self.scripts + "/install", "answers"])
    return path.isEmpty ? nil : (path, try BoxAnswers.read(path))
  }

  /// In the installer: leaves for a system that is installed, or installs as box.yaml says.
  package func installUnattended() throws {
    try reporting { progress in
      progress("checking the disks")
      let disks = disks()
      if let installed = disks.first(where: { $0.contents == .installed }) {
        _ = unlink(Self.runtime + "/activity")
        sleep(15)
        if !TextFile.exists(Self.runtime + "/stay") {
          _ = try perform(.bootInstalled(disk: installed.path), as: BoxUser.first.name, progress: progress)
        }
      } else if let disk = try answersOnStick()?.answers.target(among: disks) {
        _ = try perform(.install(disk: disk), as: BoxUser.first.name, progress: progress)
      }
    }
  }

  /// At the first boot. After a failure the next boot tries again, unless a person has set the box up meanwhile.
  package func applyAnswers() throws {
    try reporting { progress in
      let answers = try BoxAnswers.read(Self.answers)
      let status = status()
      var actions: [BoxAction] = status.hasPassword ? [] : [.setPassword(answers.secret)]
      if !TextFile.exists(Self.state + "/settings.json") { actions.append(.configure(answers.settings, time: nil)) }
      if answers.site == true, status.role == .none || snapshot()?.hosts.isEmpty == true { actions.append(.startSite) }
      if let code = answers.join, status.role == .none { actions.append(.join(code: code)) }
      for action in actions { _ = try perform(action, as: BoxUser.first.name, progress: progress) }
      _ = unlink(Self.answers)
    }
  }

  private func reporting(_ work: (@escaping @Sendable (String) -> Void) throws -> Void) throws {
    defer { _ = unlink(Self.runtime + "/activity") }
    do { try work { try? TextFile.write($0, to: Self.runtime + "/activity") } } catch {
      try TextFile.write(EaselError(wrapping: error).description, to: Self.runtime + "/failure")
      throw error
    }
  }
}
