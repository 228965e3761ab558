import EaselFiles
import EaselKube
import EaselModel
import EaselProcess
import Glibc

/// An object that is to be applied: what decides its turn, and how to get the rest.
struct PendingObject: Sendable {
  /// With the namespace that it gets.
  var place: Place
  /// For a custom resource definition: `GROUP/KIND`, and whether its objects have a namespace.
  var defines: (kind: String, isNamespaced: Bool)?
  /// Of its JSON; 0 if it is in memory anyway.
  var size = 0
  fileprivate var read: @Sendable () throws -> KubeObject

  init(_ object: KubeObject) {
    place = Place(object)
    defines = object.kind == .customResourceDefinition ? (object.definedKind, object.spec.scope == "Namespaced") : nil
    read = { object }
  }

  func load() throws -> KubeObject {
    var object = try read()
    object.metadata.namespace = place.namespace.map { .string($0) } ?? .null
    return object
  }
}

/// Keeps objects as JSON in a temporary file: parsed, they take ten times their size, and a layer can have 128 MiB.
final class ObjectSpool: Sendable {
  let path: String
  private let folder: TemporaryFolder
  private let descriptor: Int32

  init(in folder: TemporaryFolder, named name: String = "objects.json") throws {
    (self.folder, path) = (folder, "\(folder.path)/\(name)")
    descriptor = open(path, O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else { throw Self.failure("open") }
  }

  deinit { close(descriptor) }

  /// Not for concurrent use.
  ///
  /// - Returns: the offset of the bytes.
  func append(_ bytes: [UInt8]) throws -> off_t {
    let offset = lseek(descriptor, 0, SEEK_END)
    guard write(descriptor, bytes, bytes.count) == bytes.count else { throw Self.failure("write") }
    return offset
  }

  func add(_ object: KubeObject) throws -> PendingObject {
    let bytes = try JSONWriter.encode(object.json)
    let (offset, size) = (try append(bytes), bytes.count)
    var pending = PendingObject(object)
    pending.size = size
    pending.read = { [self] in
      var bytes = [UInt8](repeating: 0, count: size)
      guard pread(descriptor, &bytes, size, offset) == size else { throw Self.failure("read") }
      return KubeObject(try JSON(parsing: bytes))
    }
    return pending
  }

  private static func failure(_ call: String) -> EaselError {
    EaselError(.failed, .unwritableFolder, "keeping a layer in the temporary folder: \(SystemError(call).description)")
  }
}
