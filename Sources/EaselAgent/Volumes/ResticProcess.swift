import CSys
import EaselHostPlan
import EaselProcess
import Glibc

/// Runs restic with the agent's standard streams as the way to its repository. So the node needs neither the address of a target nor
/// its credentials.
///
/// restic reaches a repository by SFTP or rclone through a program that it starts. That program is `easel-agent pipe`, which inherits
/// the streams as the descriptors 3 and 4.
package enum ResticProcess {
  /// Replaces this process. restic runs from memory: nothing is installed, and the content store may be on a `noexec` disk.
  static func become(
    _ program: ContentReference, arguments: [String], password: String, usesRclone: Bool, state: StateFolder
  ) throws {
    let file = try ContentStore(state).open(program)
    let memory = fcntl(csys_open_memory("restic"), F_DUPFD_CLOEXEC, 10)
    guard memory >= 0 else { throw SystemError("load restic") }
    while case let piece = try Files.readPiece(file, "restic", 1 << 20), !piece.isEmpty {
      try Files.write(memory, piece, "restic")
    }
    // `repair packs` leaves copies of the damaged files in its working directory.
    let folder = "\(state.path)/restic-work"
    try Files.makeDirectories(folder, mode: 0o700)
    for name in Files.names(in: folder) ?? [] { _ = unlink("\(folder)/\(name)") }
    guard chdir(folder) == 0 else { throw SystemError("enter \(folder)") }
    let option = "\(usesRclone ? "rclone.program" : "sftp.command")='\(Sandbox.ownProgram())' pipe"
    let environment = [
      "RESTIC_PASSWORD=\(password)", "RESTIC_CACHE_DIR=\(state.path)/restic", "RESTIC_PROGRESS_FPS=0.5", "HOME=/root",
      "TZ=UTC",
    ]
    let null = fcntl(csys_open_read("/dev/null", true), F_DUPFD_CLOEXEC, 10)
    for (from, to) in [(0, 3), (1, 4), (2, 1), (null, 0)] as [(Int32, Int32)] {
      guard dup2(from, to) >= 0 else { throw SystemError("redirect the streams of restic") }
    }
    var noSignals = sigset_t()
    sigemptyset(&noSignals)
    pthread_sigmask(SIG_SETMASK, &noSignals, nil)
    let words = (["restic", "--cleanup-cache", "-o", option] + arguments).map { strdup($0) } + [nil]
    fexecve(memory, words, environment.map { strdup($0) } + [nil])
    throw SystemError("start restic")
  }

  /// `easel-agent pipe`. It ends restic when the site's stream ends: restic would retry for a quarter of an hour.
  package static func pipe() -> Int32 {
    let restic = getppid()
    for fd in [0, 1, 3, 4] as [Int32] { csys_enlarge_pipe(fd) }
    onOwnThread {
      _ = csys_copy_stream(3, 1)
      if getppid() == restic { kill(restic, SIGKILL) }
      exit(1)
    }
    return csys_copy_stream(0, 4) == 0 ? 0 : 1
  }
}
