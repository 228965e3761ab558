internal import CSys
internal import EaselFiles
internal import EaselModel
internal import FoundationEssentials

/// Reads the files of a profile's folder, and nothing outside of it.
final class ProfileFiles {
  /// Of a version, with what it names by address.
  static let mostBytes = 128 << 20
  static let mostFiles = 20_000

  /// As the user named it, for errors.
  let folder: String
  private let root: String
  private var size: Int64 = 0
  private var count = 0
  private var listed = 0

  init(_ folder: String) throws {
    self.folder = folder
    root = try Self.real(folder)
  }

  /// A file of the folder; throws an error without a place.
  func bytes(_ path: String) throws -> [UInt8] {
    let real = try inside(path)
    guard status(real).is_file else { throw Self.error(.fileUnreadable, "\(path) is not a regular file") }
    try count(bytes: status(real).size)
    guard let bytes = try InputFile.read(real, limit: Self.mostBytes) else {
      throw Self.error(.fileUnreadable, "\(path) cannot be read", advice: "check its permissions")
    }
    return bytes
  }

  /// Counts a file against the limits.
  func count(bytes: Int64) throws {
    guard bytes <= Int64(Self.mostBytes) - size, count < Self.mostFiles else {
      throw Self.error(
        .tooLarge, "the profile has more than \(Self.mostBytes >> 20) MiB or \(Self.mostFiles) files",
        advice: "move layers to an add-on profile, or list what a chart does not need in its .helmignore")
    }
    (size, count) = (size + bytes, count + 1)
  }

  /// In UTF-8.
  static func text(_ bytes: [UInt8], named path: String) throws -> String {
    let bytes = TextEncoding.utf8(bytes)
    guard !bytes.contains(0), let text = String(validating: bytes, as: UTF8.self) else {
      throw error(
        .binaryFile, "\(path) is not text in UTF-8", advice: "save it as UTF-8, or remove it from the folder")
    }
    return text
  }

  func text(_ path: String) throws -> String { try Self.text(try bytes(path), named: path) }

  func exists(_ path: String) -> Bool { FileManager.default.fileExists(atPath: "\(root)/\(path)") }

  func isFolder(_ path: String) throws -> Bool { status(try inside(path)).is_directory }

  /// All files below a folder by name.
  ///
  /// - Parameter isIgnored: gets a path and whether it is a folder; what it ignores is not opened.
  func files(below path: String, depth: Int = 0, isIgnored: (String, Bool) -> Bool) throws -> [String] {
    // Links can lead back to a folder above.
    listed += 1
    guard depth < 32, listed < Self.mostFiles else {
      throw Self.error(.tooLarge, "\(path) has too many folders", advice: "check it for links that lead in a circle")
    }
    guard let names = try? FileManager.default.contentsOfDirectory(atPath: try inside(path)) else {
      throw Self.error(.fileUnreadable, "the folder \(path) cannot be read", advice: "check its permissions")
    }
    return try names.sorted().flatMap { name -> [String] in
      let next = "\(path)/\(name)"
      if isIgnored(next, status("\(root)/\(next)").is_directory) { return [] }
      return try isFolder(next) ? try files(below: next, depth: depth + 1, isIgnored: isIgnored) : [next]
    }
  }

  /// The real path of something in the folder.
  private func inside(_ path: String) throws -> String {
    let parts = path.split(separator: "/")
    guard !path.hasPrefix("/"), !parts.contains(".."), parts.contains(where: { $0 != "." }) else {
      throw Self.error(
        .outsideFolder, "\"\(path)\" is not a path below the profile's folder",
        advice: "copy the files into \(folder) and write the path relative to it")
    }
    let real = try Self.real("\(root)/\(path)", shown: path)
    guard real == root || real.hasPrefix(root == "/" ? "/" : "\(root)/") else {
      throw Self.error(
        .outsideFolder, "\(path) is a link to a file outside of the profile's folder",
        advice: "replace it with a copy of the file")
    }
    return real
  }

  private func status(_ path: String) -> csys_status {
    var status = csys_status()
    _ = csys_status_of(path, true, &status)
    return status
  }

  private static func real(_ path: String, shown: String? = nil) throws -> String {
    var buffer = [CChar](repeating: 0, count: 4096)
    guard csys_real_path(path, &buffer) == 0 else {
      throw EaselError(.notFound, .fileUnreadable, "\(shown ?? path) does not exist")
    }
    return String(decoding: buffer.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  private static func error(_ code: ErrorCode, _ message: String, advice: Advice = "") -> EaselError {
    EaselError(.usage, code, message, advice: advice)
  }
}
