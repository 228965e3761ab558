import CSQLite
import EaselModel
import Glibc

/// The errors of the store, each with its code and advice.
enum StoreFailure {
  /// The error for a status of SQLite.
  static func from(_ status: Int32, _ handle: OpaquePointer?, path: String, doing: String) -> EaselError {
    let text = String(cString: sqlite3_errstr(status))
    let systemError = handle.map { sqlite3_system_errno($0) } ?? 0
    switch status & 0xff {
    case SQLITE_CORRUPT, SQLITE_NOTADB:
      return corrupt(path, text, doing: doing)
    case SQLITE_FULL:
      return diskFull(path, doing: doing)
    case SQLITE_IOERR where systemError == ENOSPC || systemError == EDQUOT:
      return diskFull(path, doing: doing)
    case SQLITE_READONLY:
      return readOnly(path, doing: doing)
    case SQLITE_CANTOPEN where systemError == EROFS:
      return readOnly(path, doing: doing)
    case SQLITE_BUSY, SQLITE_LOCKED:
      // The byte of the WAL index that a writer locks.
      return busy(path, doing: doing, LockHolder.description(of: path + "-shm", "POSIX", from: 120))
    default:
      let why = systemError == 0 ? text : "\(text): \(String(cString: strerror(systemError)))"
      return EaselError(
        .failed, .storeFailed, "\(doing) the state in \(path): \(why) (SQLite \(status))",
        advice: "check the disk and the permissions of the state directory, then try again")
    }
  }

  /// - Parameter holder: the process that holds the lock, if known.
  static func busy(_ path: String, doing: String, _ holder: String?) -> EaselError {
    EaselError(
      .failed, .storeBusy,
      "\(doing) the state in \(path): \(holder ?? "another process") has locked it for too long",
      advice: "try again; if it fails again, resume that process (kill -CONT) or stop it")
  }

  static func corrupt(_ path: String, _ why: String, doing: String = "reading") -> EaselError {
    EaselError(
      .failed, .corrupt, "\(doing) the state in \(path): the file is damaged (\(why))",
      advice: "restore the newest backup into another directory: easel --state DIR site restore FILE")
  }

  static func diskFull(_ path: String, doing: String) -> EaselError {
    let isChange = doing != "opening" && doing != "reading"
    return EaselError(
      .failed, .diskFull,
      "\(doing) the state in \(path): the disk or quota is full\(isChange ? "; the change was not made" : "")",
      advice: "free some space on that file system, then try again")
  }

  static func readOnly(_ path: String, doing: String) -> EaselError {
    EaselError(
      .failed, .readOnly, "\(doing) the state in \(path): the file or its file system is read-only",
      advice: "make the state directory writable, or choose another with --state")
  }

  static func missing(_ directory: String) -> EaselError {
    EaselError(
      .notFound, .noSite, "opening the site in \(directory): it does not exist",
      advice: "create one with: \(easel: "site init"), or choose another directory with --state")
  }

  static func notOwner(_ path: String) -> EaselError {
    EaselError(
      .refused, .notOwner, "opening the site in \(path): it belongs to another user",
      advice: "run as the owner of that directory, or choose another with --state")
  }

  static func openToOthers(_ path: String) -> EaselError {
    EaselError(
      .refused, .unsafeDirectory, "opening the site in \(path): other users may write there",
      advice: "check its contents, then: chmod 700 \(path.shellWord)")
  }

  static func newerSchema(_ path: String, found: Int64, known: Int64) -> EaselError {
    EaselError(
      .refused, .newerSchema,
      "opening the state in \(path): it has schema \(found), this Easel supports up to \(known); nothing was changed",
      advice: "use the newer Easel that wrote it")
  }

  /// Well-formed state that uses a kind or value which this build does not have.
  static func newerState(_ path: String, _ unknown: String) -> EaselError {
    EaselError(
      .refused, .newerState, "reading the state in \(path): a newer Easel has stored \(unknown)",
      advice: "use the newer Easel that wrote it")
  }

  static func unknownKind(_ path: String, _ kind: Kind) -> EaselError {
    newerState(path, "objects of the unknown kind \"\(kind)\"")
  }

  /// A system call that failed, by its `errno`.
  static func system(_ doing: String, _ path: String, _ number: Int32 = errno) -> EaselError {
    switch number {
    case ENOSPC, EDQUOT: diskFull(path, doing: doing)
    case EROFS: readOnly(path, doing: doing)
    default:
      EaselError(
        .failed, .storeFailed, "\(doing) \(path): \(String(cString: strerror(number)))",
        advice: "check the path and its permissions, then try again")
    }
  }
}
