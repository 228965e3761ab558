import EaselContent
import EaselFiles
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
      let status = status()
      // A seed may have user data for another system.
      if status.hasPassword, (try? BoxAnswers.read(Self.answers)) == nil {
        _ = unlink(Self.answers)
        return
      }
      let answers = try BoxAnswers.read(Self.answers)
      func run(_ action: BoxAction) throws { _ = try perform(action, as: BoxUser.first.name, progress: progress) }
      if !status.hasPassword {
        try answers.keyboardLayout.map { try run(.setKeyboard($0)) }
        try run(.setPassword(answers.secret))
      }
      if !TextFile.exists(Self.state + "/settings.json") { try run(.configure(answers.settings, time: nil)) }
      if status.role == .none {
        try answers.dataDiskActions(besides: status.dataDisks) {
          Self.disks(in: try Program.run([Self.dataDiskScript, "free"]))
        }.forEach(run)
      }
      if answers.site == true, status.role == .none || snapshot()?.hosts.isEmpty == true { try run(.startSite) }
      if let entry = answers.fleet, snapshot()?.membership == nil {
        try run(.joinFleet(entry))
        // The engine keeps trying the network, and a stick can come later.
        try? run(.syncFleet)
      }
      if let code = answers.join, status.role == .none { try run(.join(code: code)) }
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
