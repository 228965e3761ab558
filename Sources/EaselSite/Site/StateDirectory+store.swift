import EaselRuntime
import EaselStore

extension StateDirectory {
  /// Opens the store of an existing site.
  package func openStore(
    memory: StoreMemory = .engine, readsHistory: Bool = true
  ) throws -> SQLiteStore {
    try requireSite()
    return try SQLiteStore.open(
      directory: path, create: false, memory: memory, readsHistory: readsHistory)
  }

  /// The site, or a copy of it where its file system is full or read-only; writing to that is refused.
  package func openStoreToRead(
    memory: StoreMemory = .engine, readsHistory: Bool = true
  ) throws -> SQLiteStore {
    try requireSite()
    return try SQLiteStore.openToRead(directory: path, memory: memory, readsHistory: readsHistory)
  }
}
