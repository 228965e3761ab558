import CSys
import EaselFleet
import EaselModel
import EaselProcess
import EaselRuntime
import Glibc

/// What each start of Easel does before it opens a site: it lets the site's own release take over, if that is newer.
package enum Launcher {
  /// Set for the processes of a release that is in its trial. They neither wait for it, nor start another one.
  static let trialVariable = "EASEL_TRIAL"
  static var isOnTrial: Bool { ProcessEnvironment.current()[trialVariable] != nil }

  /// Returns only if this program is the one to continue.
  package static func handOver(_ directory: StateDirectory, say: (String) -> Void) throws {
    guard !isOnTrial, case var journal = ReleaseJournal(in: directory), journal.current != nil || journal.isInTrial
    else {
      return
    }
    if journal.isInTrial {
      // Without its lock, the trial was cut short. The release that began it knows the store best.
      let isRunning = (try? directory.releaseLock(waiting: 0)) == nil
      if isRunning {
        say("the site is trying Easel \(journal.next?.version.description ?? ""); waiting for the result")
      }
      let lock = try directory.releaseLock(waiting: 900)
      defer { withExtendedLifetime(lock) {} }
      journal = ReleaseJournal(in: directory)
      if journal.isInTrial, !journal.isAhead { try ReleaseTrial(directory).recover() }
    }
    guard journal.isAhead, let program = journal.current.map(directory.program), program != ThisMachine.program() else {
      return
    }
    var status = csys_status()
    // Root must not run what the owner of another state directory has put there.
    guard csys_status_of(program, true, &status) != 0 || [0, geteuid()].contains(status.uid) else {
      throw EaselError(
        .refused, .notOwner, "the site has upgraded itself, and \(program) belongs to another user",
        advice: "run Easel as that user")
    }
    replaceProcess(with: program)
    say("warning: cannot run \(program) (\(String(cString: strerror(errno)))); this release continues in its place")
  }

  /// Starts this program again. Its file may have been replaced by a package, or removed with its release.
  package static func restart(_ directory: StateDirectory) {
    replaceProcess(with: String(ThisMachine.program().split(separator: " (deleted)").first ?? ""))
    ReleaseJournal(in: directory).current.map { replaceProcess(with: directory.program(of: $0)) }
  }

  /// With the same arguments, and the same process id, so that systemd notices nothing. It returns only if that fails.
  private static func replaceProcess(with program: String) {
    let arguments = ([program] + ThisMachine.arguments().dropFirst()).map { strdup($0) } + [nil]
    execv(program, arguments)
  }
}

extension StateDirectory {
  /// Whoever changes the journal holds it, and a trial holds it from its start to its end.
  func releaseLock(waiting seconds: Int) throws -> FolderLock {
    do { return try FolderLock(in: releases, timeoutSeconds: seconds) } catch let error as EaselError
      where error.category == .conflict
    {
      throw EaselError(
        .conflict, .siteUpgrading, "the site is trying a release of Easel", advice: "try again in a minute")
    }
  }
}
