import EaselHostPlan

/// SELinux labels a new file by the process that creates it, not by its path. Confined services, such as those that load modules and
/// kernel parameters at boot, may not read what the agent or its scripts create in /etc until it has its path's label.
enum Relabeling {
  /// Labels what has changed in `directory` since a step began, and no older file: an administrator may have chosen its label. The step's
  /// own file is labeled even if it is unchanged, as an earlier attempt may have ended right after writing it.
  static func command(after step: PlanStep, startedAt epochSeconds: Int, in directory: String) -> Command? {
    // File times come from a clock that lags by up to one tick.
    var tests = ["-newerct", "@\(epochSeconds - 1)"]
    switch step.action {
    case .write(let file): tests += ["-o", "-path", file.path]
    case .block(let path, _, _), .place(_, let path, _), .directory(let path, _): tests += ["-o", "-path", path]
    case .run: break
    case .remove, .unit, .reloadUnits, .wait, .require, .capture: return nil
    }
    return Command(
      ["find", directory, "-xdev", "-ignore_readdir_race", "("] + tests + [")", "-exec", "restorecon", "-i", "{}", "+"])
  }
}
