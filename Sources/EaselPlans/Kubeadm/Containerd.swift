internal import EaselHostPlan
internal import EaselModel

/// The container runtime. A host keeps the containerd that it has when that is new enough; else the one of the content is put beside
/// it, where no package has files, and its unit goes before the package's.
extension KubeadmPlan {
  /// The runtime's programs in the content; none unless all are there, new enough for this version.
  private var runtimePrograms: [ContentIndex.Item] {
    let found = ContentIndex.runtime.compactMap { content.binary($0, for: context.version, arch: architecture) }
    guard found.count == ContentIndex.runtime.count, let own = KubernetesVersion(found[0].version),
      let least = rules.minimumContainerd, own >= least
    else { return [] }
    return found
  }

  var bringsContainerd: Bool { !runtimePrograms.isEmpty }

  /// The project links the release binaries of 2.3 against glibc 2.35, by their release notes.
  var containerdNeedsNewGlibc: Bool {
    guard let item = runtimePrograms.first, let version = KubernetesVersion(item.version) else { return false }
    return (version.major, version.minor) >= (2, 3)
      && item.source?.contains("/containerd-\(version.digits)-linux-") == true
  }

  /// containerd is restarted only when the running one was started with another configuration or is another program: the stamp holds
  /// both.
  ///
  /// - Parameter least: the oldest containerd of the host's own that is kept; nil for the oldest that Kubernetes accepts.
  func containerd(keeping least: String? = nil) -> [PlanStep] {
    let own = Self.hasOwnContainerd.check([least ?? oldestContainerd])
    var steps = runtimePrograms.map { item in
      var step = place(item, at: "\(Paths.runtime)/\(item.name)", step: "place-\(item.name)")
      step.check = own
      return step
    }
    if !steps.isEmpty {
      steps += [
        relabel(Paths.runtime, step: "label-runtime"),
        PlanStep(
          "write-containerd-unit", "Write the unit of that containerd",
          .write(FileSpec(path: Paths.containerdUnit, text: containerdUnit)), check: own,
          undo: .remove([Paths.containerdUnit])),
        PlanStep("reload-containerd-unit", "Tell systemd about it", .reloadUnits, check: own),
        PlanStep(
          "link-ctr", "Let containerd's client be found",
          .run(
            Command(["ln", "-s", "\(Paths.runtime)/ctr", layout.writable.program("ctr")]).writing([
              layout.writable.program("ctr")
            ])),
          check: Script("command -v ctr >/dev/null").check(), undo: .remove([layout.writable.program("ctr")])),
      ]
    }
    return steps + (isAdopted ? [] : configureOwnContainerd()) + startContainerdWithConfiguration()
  }

  private func configureOwnContainerd() -> [PlanStep] {
    var steps = [
      saveHandEdits(containerdFiles),
      PlanStep(
        "save-containerd-config", "Back up containerd's original configuration",
        .run(
          Script(#"test ! -e "$1" || cp -a -- "$1" "$2""#).command([Paths.containerdConfig, Paths.containerdSaved])),
        check: Script(##"test -e "$2" || test ! -e "$1" || grep -q '^# Written by easel' "$1""##).check([
          Paths.containerdConfig, Paths.containerdSaved,
        ])),
    ]
    steps.append(
      PlanStep(
        "name-containerd-config", "Let containerd's unit use \(Paths.containerdConfig)",
        .run(
          Self.overrideConfigPath.command([Paths.containerdConfigDropIn, Paths.containerdConfig]).writing([
            Paths.containerdConfigDropIn
          ])),
        check: Self.readsConfig.check([Paths.containerdConfig]), undo: .remove([Paths.containerdConfigDropIn])))
    return steps + writeContainerdSettings() + [recordChecksums(containerdFiles)]
  }

  var stampContainerd: PlanStep {
    let stamp = Self.containerdStamp
    return PlanStep(
      "stamp-containerd", "Record the configuration that containerd runs with",
      .run(Script(stamp + #"write_stamp "$1""#).command([Paths.containerdStamp]).writing([Paths.containerdStamp])),
      check: Script(stamp + #"stamp | cmp -s "$1" -"#).check([Paths.containerdStamp]))
  }

  private func startContainerdWithConfiguration() -> [PlanStep] {
    let stamp = Self.containerdStamp
    return [
      PlanStep(
        "enable-containerd", "Enable containerd",
        .unit(name: "containerd.service", state: .enabledAndStarted)),
      PlanStep(
        "restart-containerd", "Restart containerd",
        .unit(name: "containerd.service", state: .restarted),
        check: Script(stamp + #"stamp | cmp -s "$1" - && systemctl is-active -q containerd.service"#).check([
          Paths.containerdStamp
        ]), timeLimitSeconds: 120),
      PlanStep(
        "wait-for-containerd", "Wait until containerd responds",
        .wait(.reading(["ctr", "-n", "k8s.io", "version"]), everySeconds: 1), timeLimitSeconds: 60),
      stampContainerd,
    ] + checkContainerdSettings()
  }

  /// Containers keep running, with the shim and runc that started them.
  func upgradeTools() throws -> [PlanStep] {
    try requireContent()
    let version = runtimePrograms.first.flatMap { KubernetesVersion($0.version)?.digits }
    return containerdChecks(least: version ?? oldestContainerd) + containerd(keeping: version) + networkPlugins()
      + (try place(binaries: ContentIndex.tools)) + [
        waitForNode(kubectl: isControlPlane ? kubectl([]) : layout.kubectlAsNode([]))
      ]
  }

  func networkPlugins() -> [PlanStep] {
    ContentIndex.networkPlugins.compactMap { name in
      content.newest(role: "cni", name: name, arch: architecture).map {
        var step = place($0, at: "\(Paths.plugins)/\(name)", step: "place-plugin-\(name)")
        // A package or the pod network may own it.
        if isAdopted { step.check = .exists("\(Paths.plugins)/\(name)") }
        return step
      }
    }
  }

  /// What the running containerd was started with: its configuration, which may contain logins, and the program by its version.
  static let containerdStamp = """
    stamp() {
      cat \(Paths.containerdConfig)
      if [ -e \(Paths.runtime)/containerd ]; then \(Paths.runtime)/containerd --version; fi
      if [ -e \(Paths.containerdProxy) ]; then cat \(Paths.containerdProxy); fi
      if [ -e \(Paths.proxyEnvironment) ]; then cat \(Paths.proxyEnvironment); fi
    }
    write_stamp() { rm -f "$1" && (umask 077 && stamp >"$1"); }

    """

  /// The host has a containerd of its own, of `$1` or later, and none of ours.
  static let hasOwnContainerd = Script(
    """
    test ! -e \(Paths.runtime)/containerd && command -v ctr >/dev/null && systemctl cat containerd.service >/dev/null 2>&1 || exit 1
    version=$(containerd --version | awk '{print $3}')
    test "$(printf '%s\\n' "$1" "${version#v}" | sort -V | head -n 1)" = "$1"
    """)

  /// Flatcar's unit names a file below /usr, by a variable or directly.
  static let readsConfig = Script(
    #"""
    start=$(systemctl show -p ExecStart --value containerd.service)
    case $start in *"$1"*) exit 0 ;; *" --config"* | *" -c "*) exit 1 ;; esac
    """#)

  private static let overrideConfigPath = Script(
    #"""
    program=$(systemctl show -p ExecStart --value containerd.service | sed -n 's/.*argv\[\]=\(.*containerd\) \(--config\|-c \).*/\1/p')
    mkdir -p "${1%/*}" &&
      printf '# Written by easel.\n[Service]\nExecStart=\nExecStart=%s --config %s\n' "${program:-$(command -v containerd)}" "$2" >"$1"
    """#)

  private var containerdUnit: String {
    """
    # Written by easel.
    [Unit]
    Description=containerd container runtime
    Documentation=https://containerd.io
    After=network.target local-fs.target

    [Service]
    Environment=PATH=\(Paths.runtime):/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    ExecStartPre=-/sbin/modprobe overlay
    ExecStart=\(Paths.runtime)/containerd
    Type=notify
    Delegate=yes
    KillMode=process
    Restart=always
    RestartSec=5
    LimitNOFILE=1048576
    LimitNPROC=infinity
    LimitCORE=infinity
    TasksMax=infinity
    \(restrictsOOMScore ? "" : "OOMScoreAdjust=-999\n")
    [Install]
    WantedBy=multi-user.target

    """
  }
}
