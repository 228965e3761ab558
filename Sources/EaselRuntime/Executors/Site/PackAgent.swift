import EaselAgentProtocol
import EaselContent
import EaselEngine
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess

extension SiteTask {
  /// Packs this program as the image of the agent in clusters, into the site's content store, for the architecture of each control plane.
  /// Nothing is done if this build is there.
  static let packAgent = SiteTask(.packAgent) { run, _ in
    let (architectures, isOptional) = try needs(of: run)
    do {
      let helms = architectures.map { helm(in: run.content.current(), for: $0) }
      let hasHelm = !helms.contains(nil)
      let image = AgentImage.name(withHelm: hasHelm)
      for (architecture, helm) in zip(architectures, helms) {
        try await pack(image, for: architecture, helm: hasHelm ? helm : nil, run)
      }
      return PackResult(image: image)
    } catch let error as EaselError where isOptional { return PackResult(obstacle: error.message) }
  }

  /// A new cluster that has no add-ons works without an agent.
  private static func needs(of run: SiteTaskRun) throws -> (architectures: [String], isOptional: Bool) {
    guard let operation = try run.operation() else { return ([Pull.ownArchitecture], false) }
    return try run.store.read { reader in
      guard let cluster = try reader.object(Cluster.self, uid: operation.spec.target.uid) else {
        return ([Pull.ownArchitecture], false)
      }
      let planes = try reader.records(.machine, scope: cluster.uid).compactMap { $0.as(Machine.self) }.filter(
        \.isControlPlane)
      let known = try planes.compactMap(\.host).compactMap {
        try reader.object(Host.self, uid: $0.uid)?.status.inventory?.architecture
      }
      let addOns = Objects(try reader.objects(Profile.self)).composed(for: cluster.spec)?.spec.addOns ?? []
      return (
        known.isEmpty ? [Pull.ownArchitecture] : Set(known.map(ContentIndex.architecture)).sorted(),
        operation.spec.verb == .createCluster && addOns.isEmpty
      )
    }
  }

  private static func pack(_ image: String, for architecture: String, helm: String?, _ run: SiteTaskRun) async throws {
    let folder = run.content.path
    guard !run.content.current().index.items.contains(where: { $0.images.contains(image) && $0.arch == architecture })
    else { return }
    let other = try ProgramImage.OtherProgram(installedFor: architecture)
    run.log(
      helm.map { "packs \(image) with \($0)" } ?? "packs \(image) without helm: layers with charts will be refused")
    do {
      let size = try await onOwnThread { try ProgramImage.add(to: folder, name: image, helm: helm, other: other) }
      run.log("\(image) has \(size >> 20) MiB")
    } catch let error as EaselError where error.is(.contentBusy) {
      throw DurableTask.Failure(code: error.code, message: error.message, retryable: true)
    }
  }

  /// `helm` from the site's content, else the one that is installed here.
  private static func helm(in content: ContentFolder, for architecture: String) -> String? {
    content.index.helm(arch: architecture).flatMap { try? content.file(sha256: $0.sha256) }
      ?? (architecture == Pull.ownArchitecture ? findProgram("helm") : nil)
  }
}

extension ProgramImage.OtherProgram {
  /// Nil for this program's own architecture.
  package init?(installedFor architecture: String) throws {
    guard architecture != Pull.ownArchitecture else { return nil }
    guard architecture == ContentIndex.architecture(of: AgentBinary.otherMachine),
      let archive = AgentBinary.path(of: Self.fileName, for: AgentBinary.otherMachine)
    else {
      throw EaselError(
        .refused, .agentBinaryMissing, "this installation has no agent for clusters on \(architecture)",
        advice: "install a package with the agents of both architectures, as make cross builds them")
    }
    self.init(architecture: architecture, archive: archive)
  }
}
