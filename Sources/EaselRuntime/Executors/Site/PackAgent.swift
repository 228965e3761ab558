import EaselAgentProtocol
import EaselContent
import EaselEngine
import EaselModel
import EaselPlans
import EaselProcess

extension SiteTask {
  /// Packs this program as the image of the agent in clusters, into the site's content store. Nothing is done if this build is there.
  static let packAgent = SiteTask(.packAgent) { run, _ in
    guard let architectures = try optionalArchitectures(run) else { return try await pack(run) }
    if let other = architectures.first(where: { $0 != Pull.ownArchitecture }) {
      return PackResult(obstacle: "this program is for \(Pull.ownArchitecture), and a control plane is \(other)")
    }
    do { return try await pack(run) } catch let error as EaselError { return PackResult(obstacle: error.message) }
  }

  /// Those of the control planes of a new cluster that has no add-ons, and so works without an agent; nil for other clusters.
  private static func optionalArchitectures(_ run: SiteTaskRun) throws -> [String]? {
    guard let operation = try run.operation(), operation.spec.verb == .createCluster else { return nil }
    return try run.store.read { reader in
      guard let cluster = try reader.object(Cluster.self, uid: operation.spec.target.uid),
        Objects(try reader.objects(Profile.self)).composed(for: cluster.spec)?.spec.addOns.isEmpty ?? true
      else { return nil }
      let planes = try reader.records(.machine, scope: cluster.uid).compactMap { $0.as(Machine.self) }.filter(
        \.isControlPlane)
      return try planes.compactMap(\.host).compactMap {
        try reader.object(Host.self, uid: $0.uid)?.status.inventory?.architecture
      }
      .map(ContentIndex.architecture)
    }
  }

  private static func pack(_ run: SiteTaskRun) async throws -> PackResult {
    let folder = run.content.path
    let helm = helm(in: run.content.current())
    let image = AgentImage.name(withHelm: helm != nil)
    let result = PackResult(image: image)
    if run.content.current().index.items.contains(where: { $0.images.contains(image) }) { return result }
    run.log(
      helm.map { "packs \(image) with \($0)" } ?? "packs \(image) without helm: layers with charts will be refused")
    do {
      let size = try await onOwnThread { try ProgramImage.add(to: folder, name: image, helm: helm) }
      run.log("\(image) has \(size >> 20) MiB")
      return result
    } catch let error as EaselError where error.is(.contentBusy) {
      throw DurableTask.Failure(code: error.code, message: error.message, retryable: true)
    }
  }

  /// `helm` from the site's content, else the one that is installed here.
  private static func helm(in content: ContentFolder) -> String? {
    content.index.helm(arch: Pull.ownArchitecture).flatMap { try? content.file(sha256: $0.sha256) }
      ?? findProgram("helm")
  }
}
