import EaselFiles
import EaselModel
import EaselProcess

/// The bytes of a small file: a kubeconfig, a token.
func contents(of path: String) throws -> [UInt8] {
  if let bytes = try InputFile.read(path) { return bytes }
  throw EaselError(.failed, .unreadableFile, "reading \(path): \(SystemError("read").reason)", file: path)
}
