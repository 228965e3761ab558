import Foundation
import Testing

/// Runs programs of this machine to their end.
enum Shell {
  static func run(_ arguments: [String]) throws -> Run {
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("easel-errors-\(UUID().uuidString)")
    try Data().write(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    let (child, pipe) = (Process(), Pipe())
    (child.executableURL, child.arguments) = (URL(filePath: "/usr/bin/env"), arguments)
    (child.standardInput, child.standardOutput) = (FileHandle.nullDevice, pipe)
    child.standardError = try FileHandle(forWritingTo: file)
    try child.run()
    let output = String(decoding: try pipe.fileHandleForReading.readToEnd() ?? Data(), as: UTF8.self)
    child.waitUntilExit()
    let errors = String(decoding: try Data(contentsOf: file), as: UTF8.self)
    return Run(status: child.terminationStatus, output: output, errors: errors)
  }

  /// A script that must succeed; returns its output.
  @discardableResult
  static func sh(_ script: String, _ arguments: String...) throws -> String {
    let result = try run(["sh", "-ec", script, "sh"] + arguments)
    try #require(result.status == 0, "\(script): \(result.errors)")
    return result.output
  }
}
