import CSys
import EaselHostPlan
import EaselModel
import EaselYAML

/// containerd and the kubelet are asked themselves whether they can load their configuration.
extension RestartInspection {
  private static let kubeletConfig = "/var/lib/kubelet/config.yaml"
  private static let kubeletFlags = ["/var/lib/kubelet/kubeadm-flags.env", "/etc/default/kubelet"]
  /// A kubelet has no dry run. Each of these ends it after it has validated its configuration, and before it touches the host: a
  /// directory that cannot exist, and a lock without a file.
  private static let stoppingFlags = ["--cert-dir=/dev/null/pki", "--exit-on-lock-contention", "--lock-file="]
  private static let kubeletErrors = [
    "failed to parse kubelet flag", "unknown command", "failed to load kubelet config file",
    "failed to validate kubelet",
    "failed to set feature gates", "unrecognized feature gate",
  ]

  func services() async -> [Defect] { await containerd() + kubelet() + swap() + programs() + checkpoints() }

  /// containerd looks them up in its own PATH for each new container, unless its configuration names others.
  func runtimePrograms(of unit: UnitStatus?) -> [Defect] {
    guard let unit, unit.processID > 0, let config = host.content(NodeService.containerdConfig),
      let variable = host.content("/proc/\(unit.processID)/environ")?.split(separator: 0).first(where: {
        $0.starts(with: "PATH=".utf8)
      })
    else { return [] }
    let folders = String(decoding: variable.dropFirst("PATH=".count), as: UTF8.self).split(separator: ":")
    let missing = ["runc", "containerd-shim-runc-v2"].filter { name in
      !folders.contains { (Files.status("\(host.root)\($0)/\(name)", followLinks: true)?.mode ?? 0) & 0o111 != 0 }
    }
    guard !missing.isEmpty else { return [] }
    // By line, as an empty value has no word.
    let pairs = host.withImports(config).split(separator: 10).flatMap { line in
      let words = String(decoding: line, as: UTF8.self).words.filter { $0 != "=" }
      return zip(words, words.dropFirst())
    }
    let namesOthers = pairs.contains { key, value in
      switch key {
      case "runtime_path": value.hasPrefix("/")
      case "BinaryName", "default_runtime_name": value != "runc"
      default: false
      }
    }
    // It also finds a shim beside itself.
    let own = Files.linkTarget("\(host.root)/proc/\(unit.processID)/exe").map { Files.parent(of: $0) } ?? ""
    let reported = differences.filter { $0.kind != .changed }.map(\.shortSubject)
    return missing.filter { !namesOthers && !reported.contains($0) && ($0 == "runc" || !host.exists("\(own)/\($0)")) }
      .map {
        Defect(.unusable, $0, detail: "containerd does not find this program, and starts no container")
      }
  }

  private func programs() -> [Defect] {
    differences.map(\.subject).filter(MemberDeclaration.programs.contains)
      .filter { Files.status(host.root + $0, followLinks: true).map { $0.mode & 0o111 } == 0 }
      .map { Defect(.unusable, $0, detail: "it is not executable") }
  }

  private func checkpoints() -> [Defect] {
    ["cpu", "memory"].map { "/var/lib/kubelet/\($0)_manager_state" }.compactMap { path in
      guard let bytes = host.content(path), (try? JSON(parsing: bytes)) == nil else { return nil }
      return Defect(.unusable, path, detail: "it is malformed; delete it, and the kubelet writes a new one")
    }
  }

  private func containerd() async -> [Defect] {
    let path = NodeService.containerdConfig
    guard let config = host.content(path), let program = program("containerd") else { return [] }
    let dropIns = host.paths(matching: "/etc/containerd/conf.d/*.toml").compactMap(text)
    let whole = String(decoding: host.withImports(config), as: UTF8.self)
    return await judge(path, by: [whole, program.signature] + dropIns) {
      guard let run = await run([program.path, "--config", host.root + path, "config", "dump"]) else { return nil }
      // Its error can quote the password of a registry.
      guard run.succeeded else { return "containerd cannot load it; to see why, run there: containerd config dump" }
      if run.lines.contains(where: { $0.contains(".registry.mirrors.") }),
        run.lines.contains(where: { $0.contains(" config_path = ") && $0.contains("/certs.d") })
      {
        return "containerd refuses registry.mirrors beside config_path; use settings.registries in the definition"
      }
      let disabled = run.lines.first { $0.hasPrefix("disabled_plugins") }.map(String.init)?.words ?? []
      return disabled.contains { $0.split(separator: ".").contains("cri") }
        ? "it disables the plugin that the kubelet uses" : ""
    }
  }

  /// What Easel has written was tried by its plan, and what was accepted has passed here before.
  private func kubelet() async -> [Defect] {
    guard let config = text(Self.kubeletConfig), let program = program("kubelet") else { return [] }
    let changed = differences.filter { $0.kind == .changed }.map(\.subject)
    var flags: [String] = []
    for path in [Self.kubeletConfig] + Self.kubeletFlags {
      let added = path == Self.kubeletConfig ? [] : Self.arguments(in: text(path) ?? "")
      flags += added
      guard changed.contains(path) || path == Self.kubeletFlags.last && !added.isEmpty else { continue }
      let arguments = [program.path, "--config=\(host.root)\(Self.kubeletConfig)"] + flags + Self.stoppingFlags
      let found = await judge(path, by: [config, program.signature] + flags) {
        guard let lines = await run(arguments)?.lines else { return nil }
        let error = lines.first { line in Self.kubeletErrors.contains { line.contains($0) } }
        return error.map { "the kubelet says: " + Self.end(of: $0.split(separator: "err=").last ?? "") } ?? ""
      }
      if !found.isEmpty { return found }
    }
    return []
  }

  private static func end(of error: Substring) -> Substring {
    error.count <= 250 ? error : "..." + error.suffix(250).drop { $0 != " " }
  }

  private func swap() -> [Defect] {
    guard text("/proc/swaps")?.split(separator: "\n").count ?? 0 > 1,
      let config = host.content(Self.kubeletConfig).flatMap(JSON.init(yaml:)), config.failSwapOn != false,
      !Self.kubeletFlags.compactMap(text).flatMap(Self.arguments).contains("--fail-swap-on=false")
    else { return [] }
    return [Defect(.unusable, "swap", detail: "it was turned on, and the kubelet has failSwapOn")]
  }

  /// The words of the last assignment in an environment file of the kubelet's unit.
  static func arguments(in file: String) -> [String] {
    let lines = file.replacing("\r\n", with: "\n").replacing("\\\n", with: "").split(separator: "\n")
    let line = lines.last { $0.hasPrefix("KUBELET_EXTRA_ARGS=") || $0.hasPrefix("KUBELET_KUBEADM_ARGS=") } ?? ""
    return line.drop { $0 != "=" }.dropFirst().filter { !"\"'".contains($0) }.split(whereSeparator: \.isWhitespace)
      .map(String.init)
  }

  private func program(_ name: String) -> (path: String, signature: String)? {
    for folder in ["/opt/easel/bin"] + InstallLayout.allCases.map(\.binaries) + ["/usr/sbin"] {
      let path = "\(host.root)\(folder)/\(name)"
      guard let file = Files.status(path, followLinks: true) else { continue }
      return (path, "\(file.inode) \(file.size) \(file.modified_ms)")
    }
    return nil
  }

  /// Nil if it has not ended in time, or could not be started.
  private func run(_ arguments: [String]) async -> (succeeded: Bool, lines: [Substring])? {
    let output = await host.output(["/bin/sh", "-c", #""$@" 2>&1; printf '\n%s' $?"#, "easel"] + arguments)
    guard let lines = output?.split(separator: "\n"), let status = lines.last.flatMap({ Int($0) }), status < 126 else {
      return nil
    }
    return (status == 0, lines.dropLast())
  }
}
