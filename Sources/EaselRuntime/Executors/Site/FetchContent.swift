import EaselContent
import EaselModel
import EaselPlans
import EaselProcess
import Synchronization

extension SiteTask {
  /// Fetches what a Kubernetes version needs, or a program, into the site's content store, and resumes where an earlier try stopped.
  /// Nothing is contacted if everything is there, for example because somebody has brought it on a stick.
  static let fetchContent = SiteTask(.fetchContent) { run, _ in
    let item = FetchItem(run.task.spec.item)
    let here = run.content.current().index
    let isHere =
      item.isProgram
      ? here.items.contains { $0.role == "binary" && $0.name == item.name && $0.arch == item.arch }
      : KubernetesVersion(item.name).map { here.missing(for: $0, arch: item.arch).isEmpty } ?? false
    if isHere { return FetchResult(fetchedBytes: nil) }
    return try await fetch(item, in: run)
  }

  /// Images that the store has are not asked for again: a tag there stays what it is.
  static let fetchImages = SiteTask(.fetchImages) { run, input in
    let item = FetchItem(run.task.spec.item)
    let missing = run.content.current().index.missing(images: input.images, arch: item.arch)
    return missing.isEmpty ? FetchResult(fetchedBytes: nil) : try await fetch(item, images: missing, in: run)
  }

  private static func fetch(_ item: FetchItem, images: [String] = [], in run: SiteTaskRun) async throws -> FetchResult {
    let environment = ProcessEnvironment.current()
    var pull = try Pull(item, sources: Sources(file: nil, environment: environment), environment: environment)
    let trust = try TrustList(state: run.directory.path)
    if item.isAddOnImages {
      pull.likelyImages = images
      pull.admitsImages = { try trust.check(hosts: $0) }
      run.log("asks for \(images.joined(separator: ", "))")
    } else {
      pull.images = images
      try trust.check(hosts: pull.hosts)
      run.log("asks \(pull.hosts.joined(separator: ", "))")
    }
    let progress = pull.progress
    let shownAt = Mutex(Int64(0))
    pull.tick = {
      for line in progress.takeNews() { run.log(line) }
      let now = MonotonicClock.milliseconds()
      let isDue = shownAt.withLock { last in
        guard now - last >= 500 else { return false }
        last = now
        return true
      }
      guard isDue else { return }
      let files = progress.now.files
      run.show(DurableTask.Progress(step: files.done, count: files.total, title: progress.line()))
    }
    let folder = run.content.path
    do {
      let result = try await withTaskCancellationHandler {
        try await onOwnThread { [pull] in try pull.run(to: folder) }
      } onCancel: {
        progress.stop()
      }
      for (name, reason) in (result.skipped ?? [:]).sorted(by: { $0.key < $1.key }) {
        run.log("\(name) was not fetched: \(reason)")
      }
      return FetchResult(fetchedBytes: Quoted(result.size))
    } catch let error as EaselError where error.is(.downloadFailed, .contentDigest, .contentBusy) {
      throw DurableTask.Failure(
        code: error.code, message: "\(error.message) (\(error.advice); without a network: easel content add DIR)",
        retryable: true)
    }
  }
}
