import CSys
import EaselProcess
import EaselSiteAPI
import Glibc

/// Stands in for ssh: runs a program with 100 ms of delay in each direction, and copies what passes into the files `up` and `down`.
enum SlowLink {
  static func run(folder: String, _ command: [String]) throws {
    var (up, down): ([Int32], [Int32]) = ([-1, -1], [-1, -1])
    guard csys_pipe(&up, false) == 0, csys_pipe(&down, false) == 0 else { throw BenchError("cannot make a pipe") }
    _ = try start(command, descriptors: (up[0], down[1], 2), newSession: false)
    close(down[1])
    onOwnThread { [up] in relay(from: 0, to: up[1], log: folder + "/up") }
    relay(from: down[0], to: 1, log: folder + "/down")
  }

  private static func relay(from source: Int32, to target: Int32, log path: String) {
    let log = open(path, O_CREAT | O_WRONLY | O_APPEND | O_CLOEXEC, 0o600)
    var (buffer, queue) = ([UInt8](repeating: 0, count: 65_536), [(due: Double, bytes: [UInt8])]()[...])
    while true {
      let wait = queue.first.map { Int32(max(0, $0.due - monotonicSeconds()) * 1000) + 1 } ?? -1
      if csys_poll(source, Int32(CSYS_READABLE), wait) > 0 {
        let count = read(source, &buffer, buffer.count)
        guard count > 0 else { exit(0) }
        queue.append((monotonicSeconds() + 0.1, Array(buffer[..<count])))
      }
      while let next = queue.first, next.due <= monotonicSeconds() {
        for descriptor in [log, target] { _ = FrameChannel.write(next.bytes[...], to: descriptor) }
        queue.removeFirst()
      }
    }
  }
}
