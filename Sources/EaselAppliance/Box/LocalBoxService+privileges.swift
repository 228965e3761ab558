import EaselModel
import EaselProcess
import Glibc

extension LocalBoxService {
  /// Turns this process into one of `nobody`, with a home for a user of the box. It is in memory, and so cannot fill the data partition.
  package static func dropPrivileges(for name: String) throws {
    let (home, nobody) = ("\(runtime)-homes/\(name)", uid_t(65_534))
    _ = mkdir(runtime + "-homes", 0o711)
    _ = mkdir(home, 0o700)
    guard chown(home, nobody, nobody) == 0, chdir(home) == 0, setenv("HOME", home, 1) == 0, setgroups(0, nil) == 0,
      setgid(nobody) == 0,
      setuid(nobody) == 0
    else { throw EaselError(.failed, .programFailed, SystemError("give up the rights of root").description) }
  }
}
