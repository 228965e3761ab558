internal import EaselHostPlan
internal import EaselModel

/// containerd's configuration, with the cluster's registries, logins and proxy.
extension KubeadmPlan {
  private static let cri = Cluster.Settings.Containerd.criPlugin
  private static let marker = "# Written by easel.\n"

  /// The files in which a hand edit would be lost.
  var containerdFiles: [String] { [Paths.containerdConfig] + registriesWithFiles.map { hostsFile($0.host) } }

  /// Writes everything but the logins, which are taken from the host's own file. Restarts nothing.
  func writeContainerdSettings() -> [PlanStep] {
    [
      PlanStep(
        "write-containerd-config", "Write containerd's configuration",
        .write(FileSpec(path: Paths.containerdBase, text: containerdConfiguration))),
      PlanStep(
        "install-containerd-config", "Install it as \(Paths.containerdConfig)",
        .run(
          Self.installConfiguration.command([
            Paths.containerdConfig, Paths.containerdBase, Paths.containerdLogins, Paths.containerdStamp,
          ]).writing([Paths.containerdConfig, Paths.containerdStamp])),
        check: Script(#"cat "$2" "$3" 2>/dev/null | cmp -s "$1" -"#).check([
          Paths.containerdConfig, Paths.containerdBase, Paths.containerdLogins,
        ])),
      removeRegistries(except: registriesWithFiles.map(\.host)),
    ] + registriesWithFiles.enumerated().flatMap { writeRegistry($1, number: $0 + 1) } + [
      writeProxyEnvironment,
      .file("proxy", "containerd's proxy settings", at: Paths.containerdProxy, text: proxyDropIn),
      PlanStep("reload-proxy", "Reload systemd units", .reloadUnits),
    ]
  }

  /// The secrets, which only a change of the logins needs.
  func writeLogins() -> [PlanStep] {
    let proxy = settings.values[login: Cluster.Settings.Proxy.loginHost]
    guard proxy.login else { return [writeRegistryLogins()] }
    let file = FileSpec(
      path: Paths.proxyLogin, mode: 0o600, text: "{{secret:\(proxy.loginSecret)}}", secrets: [proxy.loginSecret])
    return [
      writeRegistryLogins(),
      PlanStep("write-proxy-login", "Write the login for the proxy", .write(file), undo: .remove([Paths.proxyLogin])),
    ]
  }

  /// The store has each login as base64 of `user:password`, which is what `auth` takes.
  private func writeRegistryLogins() -> PlanStep {
    let registries = settings.values.registries.filter(\.login)
    guard !registries.isEmpty else {
      return PlanStep("remove-logins", "Remove the registry logins, if any", .remove([Paths.containerdLogins]))
    }
    let tables = registries.map { registry in
      "\n"
        + TOML.table(
          ["plugins", Self.cri, "registry", "configs", Self.server(of: registry.host), "auth"],
          ["auth": "{{secret:\(registry.loginSecret)}}"])
    }
    return PlanStep(
      "write-logins", "Write the logins for \(registries.map(\.host).joined(separator: ", "))",
      .write(
        FileSpec(
          path: Paths.containerdLogins, mode: 0o600, text: tables.joined(), secrets: registries.map(\.loginSecret))),
      undo: .remove([Paths.containerdLogins]))
  }

  /// On a member. Containers keep running while containerd restarts.
  func configureContainerd(_ input: SettingsInput) -> [PlanStep] {
    let rollback = Rollback(
      component: "containerd",
      files: [
        Paths.containerdConfig, Paths.containerdBase, Paths.containerdLogins, Paths.containerdProxy, Paths.proxyLogin,
        Paths.proxyEnvironment,
      ], stamps: [Paths.containerdStamp])
    return [saveHandEdits(containerdFiles), rollback.snapshot] + (input.parts.contains(.logins) ? writeLogins() : [])
      + writeContainerdSettings() + rollback.activate(Self.restartContainerd, timeLimitSeconds: 300)
      + [recordChecksums(containerdFiles)]
  }

  /// A wrong value can leave containerd running without its Kubernetes plugin.
  func checkContainerdSettings() -> [PlanStep] {
    guard !settings.values.containerd.config.isEmpty else { return [] }
    return [
      PlanStep(
        "check-containerd-settings", "Check that containerd has accepted its settings",
        .require(
          Script(Self.health + "is_healthy || { reason >&2; exit 1; }").reading(), code: "SettingsRejected",
          message: "containerd does not work with spec.settings.containerd. Abort the operation, then correct it"))
    ]
  }

  func removeRegistries(except hosts: [String] = []) -> PlanStep {
    PlanStep(
      "remove-registries", "Remove Easel's files of other registries",
      .run(Self.removeOtherRegistries.command([Paths.registries] + hosts).writing([Paths.registries])),
      check: .idempotent(because: "only files that Easel wrote and that are no longer needed are removed"))
  }

  // MARK: - Texts

  /// Version 2 of the file: containerd 1.3 to 1.7 read it as it is, 2.x migrates it when it starts.
  var containerdConfiguration: String {
    var cri: JSON = [
      "sandbox_image": .string(
        content.pause(for: context.version, arch: architecture)?.images.first
          ?? "\(rules.imageRepository)/pause:\(context.version.knownMinor.pause)"),
      "cni": ["bin_dir": .string(Paths.plugins), "conf_dir": "/etc/cni/net.d"],
      "registry": ["config_path": .string(Paths.registries)],
    ]
    cri.containerd.runtimes.runc = [
      "runtime_type": "io.containerd.runc.v2", "options": ["SystemdCgroup": .bool(usesSystemdCgroups)],
    ]
    if restrictsOOMScore { cri["restrict_oom_score_adj"] = true }
    let own: JSON = ["version": 2, "plugins": [Self.cri: cri]]
    return Self.marker + TOML.document(own.merging(.object(settings.values.containerd.config)))
  }

  private var registriesWithFiles: [Cluster.Settings.Registry] {
    settings.values.registries.filter { !$0.mirrors.isEmpty || !$0.ca.isEmpty || $0.plainHTTP }
  }

  private func hostsFile(_ host: String) -> String { "\(Paths.registries)/\(host)/hosts.toml" }
  private func caFile(_ host: String) -> String { "\(Paths.registries)/\(host)/easel-ca.pem" }
  private static func server(of host: String) -> String { host == "docker.io" ? "registry-1.docker.io" : host }

  private func writeRegistry(_ registry: Cluster.Settings.Registry, number: Int) -> [PlanStep] {
    [
      .file(
        "ca-\(number)", "the CA of \(registry.host)", at: caFile(registry.host),
        text: PEM.certificates(in: registry.ca).map(PEM.text)),
      .file(
        "registry-\(number)", "the hosts of \(registry.host)", at: hostsFile(registry.host), text: hosts(of: registry)),
    ]
  }

  /// containerd tries the tables in their order. The registry itself has one too: 1.6 refuses a file without any.
  func hosts(of registry: Cluster.Settings.Registry) -> String {
    let server = "\(registry.plainHTTP ? "http" : "https")://\(Self.server(of: registry.host))"
    func trust(_ host: String) -> JSON { settings.values[registry: host].ca.isEmpty ? .null : .string(caFile(host)) }
    let mirrors = registry.mirrors.filter { $0 != server }.map { url in
      let address = WebAddress(url)
      // containerd appends /v2 unless it is told that the path has it.
      let isWhole = address?.path.split(separator: "/").contains("v2") == true
      return TOML.table(
        ["host", url],
        [
          "capabilities": ["pull", "resolve"], "ca": trust(address?.host ?? ""),
          "override_path": isWhole ? true : .null,
        ])
    }
    let tables =
      [TOML.document(["server": .string(server), "ca": trust(registry.host)])] + mirrors
      + [TOML.table(["host", server], ["ca": trust(registry.host)])]
    return Self.marker + tables.joined(separator: "\n")
  }

  private var proxyDropIn: String? {
    let proxy = settings.values.proxy
    guard !proxy.http.isEmpty || !proxy.https.isEmpty else { return nil }
    let direct =
      ["localhost", "127.0.0.1", context.clusterPodCIDR, context.serviceCIDR, ".svc", ".cluster.local"] + proxy.noProxy
    let variables = [
      ("HTTP_PROXY", proxy.http), ("HTTPS_PROXY", proxy.https), ("NO_PROXY", direct.joined(separator: ",")),
    ]
    return Self.marker + "[Service]\n"
      + variables.filter { !$1.isEmpty }.map { "Environment=\"\($0)=\($1)\"\n" }.joined()
      + (proxy.login ? "EnvironmentFile=\(Paths.proxyEnvironment)\n" : "")
  }

  /// A unit's own variables can be read by every user, so the addresses with the login lie in a file.
  private var writeProxyEnvironment: PlanStep {
    let proxy = settings.values.proxy
    guard proxy.login else {
      return PlanStep(
        "remove-proxy-login", "Remove the login for the proxy, if any",
        .remove([Paths.proxyLogin, Paths.proxyEnvironment]))
    }
    return PlanStep(
      "write-proxy-environment", "Add the login to the proxy's addresses",
      .run(
        Self.addProxyLogin.command([
          Paths.proxyLogin, Paths.proxyEnvironment, "HTTP_PROXY=\(proxy.http)", "HTTPS_PROXY=\(proxy.https)",
        ]).writing([Paths.proxyEnvironment])),
      check: .idempotent(because: "the same login gives the same file"))
  }

  /// Every byte is percent-encoded, except the colon after the user's name.
  static let addProxyLogin = Script(
    #"""
    umask 077
    login=$(base64 -d "$1" | od -An -v -tx1 | tr -d '\n' | sed 's/  */%/g; s/%3a/:/') && test -n "$login" || exit 1
    file=$2; shift 2
    for variable in "$@"; do
      case $variable in *://*) printf '%s://%s@%s\n' "${variable%%://*}" "$login" "${variable#*://}" ;; esac
    done >"$file.new" && mv -f "$file.new" "$file"
    """#)

  // MARK: - Scripts

  /// It empties the stamp: containerd may have been started with a hand edit that is now replaced.
  static let installConfiguration = Script(
    #"""
    if [ -e "$4" ]; then : >"$4"; fi
    mkdir -p "${1%/*}" && rm -f "$1.new" || exit 1
    if [ -e "$3" ]; then umask 077; cat "$2" "$3" >"$1.new"; else umask 022; cat "$2" >"$1.new"; fi &&
      sync "$1.new" && mv -f "$1.new" "$1"
    """#)

  static let removeOtherRegistries = Script(
    #"""
    top=$1; shift
    for directory in "$top"/*; do
      case " $* " in *" ${directory##*/} "*) continue ;; esac
      grep -qs '^# Written by easel' "$directory/hosts.toml" || continue
      rm -f "$directory/hosts.toml" "$directory/easel-ca.pem" && rmdir --ignore-fail-on-non-empty "$directory" || exit 1
    done
    """#)

  private static let health = #"""
    is_healthy() {
      ctr --connect-timeout 5s plugins ls 2>/dev/null |
        awk '$1 == "io.containerd.grpc.v1" && $2 == "cri" && $NF == "ok" {found = 1} END {exit !found}'
    }
    reason() {
      journalctl -q --no-pager -o cat -n 300 -u containerd.service | grep -E '^containerd: |level=fatal|failed to load plugin.*(cri|CRI)' | tail -n 1
    }

    """#

  private static let restartContainerd = Rollback.script(
    containerdStamp + health + """
      start() {
        if stamp | cmp -s \(Paths.containerdStamp) - && is_healthy; then return 0; fi
        : >\(Paths.containerdStamp)
        systemctl daemon-reload && systemctl restart containerd.service || return 1
        for try in $(seq 10); do
          if is_healthy; then write_stamp \(Paths.containerdStamp); return; fi
          sleep 1
        done
        return 1
      }
      """)
}
