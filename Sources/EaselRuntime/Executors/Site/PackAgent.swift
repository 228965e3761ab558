import EaselAgentProtocol
import EaselContent
import EaselModel
import EaselPlans
import EaselProcess

extension SiteTask {
  /// Packs this program as the image of the agent in clusters, into the site's content store. Nothing is done if this build is there.
  static let packAgent = SiteTask(.packAgent) { run, _ in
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
