/// The items of a member's baseline that a step changes. The baseline follows no other change, whenever it happens.
///
/// A command carries its scope in its environment, which older agents pass on without reading it.
package struct WriteScope: Codable, Sendable, Hashable {
  package enum Mode: String, Codable, Sendable, CaseIterable {
    /// It writes or removes whole items.
    case writes = "EASEL_WRITES"
    /// It changes lines or modes in place, so that someone's edit stays in the file.
    case edits = "EASEL_EDITS"
    /// It is not Easel's command, and what it does to the items is undone.
    case protects = "EASEL_PROTECTS"
  }

  /// Stands for all imported images.
  package static let images = "images"

  package let mode: Mode
  /// Files, directories, `MemberDeclaration.hostsBlock` or `images`.
  package let items: [String]

  package init(_ mode: Mode, _ items: [String]) {
    self.mode = mode
    self.items = items
  }

  package func contains(_ item: String) -> Bool {
    MemberDeclaration.isPath(item.hasPrefix(MemberDeclaration.imagePrefix) ? Self.images : item, in: items)
  }
}

extension Command {
  package func writing(_ items: [String]) -> Command { declaring(.writes, items) }
  package func editing(_ items: [String]) -> Command { declaring(.edits, items) }

  package func declaring(_ mode: WriteScope.Mode, _ items: [String]) -> Command {
    var command = self
    command.environment[mode.rawValue] = items.joined(separator: ",")
    return command
  }
}

extension StepAction {
  /// Nil if it changes no item of a baseline.
  package var scope: WriteScope? {
    switch self {
    case .write(let file): Self.scope(of: [file.path])
    case .place(_, let path, _): Self.scope(of: [path])
    case .remove(let paths): Self.scope(of: paths)
    case .block(let path, _, _): path == "/etc/hosts" ? WriteScope(.writes, [MemberDeclaration.hostsBlock]) : nil
    case .unit(let name, let state): state == .restarted ? nil : Self.scope(of: [MemberDeclaration.bootLink(name)])
    case .run(let command), .capture(let command, _, _):
      WriteScope.Mode.allCases.compactMap { mode in
        command.environment[mode.rawValue].map { WriteScope(mode, $0.split(separator: ",").map(String.init)) }
      }.first
    case .directory, .reloadUnits, .wait, .require: nil
    }
  }

  private static func scope(of paths: [String]) -> WriteScope? {
    let roots = MemberDeclaration.roots
    let tracked = paths.filter { path in
      MemberDeclaration.isPath(path, in: roots) || roots.contains { MemberDeclaration.isPath($0, in: [path]) }
    }
    return tracked.isEmpty ? nil : WriteScope(.writes, tracked)
  }
}
