import EaselModel
import Testing

@testable import EaselRuntime

@Suite struct FirstPollQueueTests {
  private let clusters = (0..<1000).map { UID("c\($0)") }
  private let start = ContinuousClock.now
  private var queue = FirstPollQueue()

  init() { for uid in clusters { queue.add(uid) } }

  @Test mutating func `each poll that ends admits the next cluster, and no other`() {
    var admitted = queue.admit(at: start)
    for (ended, uid) in clusters.enumerated() {
      #expect(admitted.count == min(clusters.count, ended + FirstPollQueue.limit))
      queue.remove(uid)
      admitted += queue.admit(at: start)
    }
    #expect(admitted == clusters)
  }

  @Test mutating func `clusters that never respond delay the last one by less than a minute`() {
    let admitted = (0..<60).flatMap { queue.admit(at: start + .seconds($0)) }
    #expect(admitted == clusters)
  }

  @Test mutating func `a cluster that has skipped the queue is not started again`() {
    queue.remove(clusters[0])
    let admitted = queue.admit(at: start)
    #expect(admitted == Array(clusters[1...FirstPollQueue.limit]))
  }
}
