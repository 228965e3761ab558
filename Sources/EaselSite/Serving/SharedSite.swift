import CSys
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import Glibc

/// The site in /var/lib/easel, which members of two Unix groups reach through the socket of assets/easel.socket.
package enum SharedSite {
  package static let socket = "/run/easel.sock"
  private static let state = "/var/lib/easel"

  /// Whether this user reaches the site through the socket: a site of their own comes first.
  package static func isUsed(for directory: StateDirectory, isDefault: Bool) -> Bool {
    guard geteuid() != 0, access(socket, F_OK) == 0, !directory.heldSite else { return false }
    return isDefault ? (try? user(uid: getuid())) != nil : directory.path == state
  }

  /// The user at the other end of a socket that was accepted on a path; nil for a pipe, a terminal or the socket pair of sshd.
  package static func peer(on descriptor: Int32) throws -> uid_t? {
    var (address, size) = (sockaddr_storage(), socklen_t(MemoryLayout<sockaddr_storage>.size))
    let isSocket = withUnsafeMutablePointer(to: &address) {
      $0.withMemoryRebound(to: sockaddr.self, capacity: 1) { getsockname(descriptor, $0, &size) == 0 }
    }
    guard isSocket, address.ss_family != AF_UNIX || size > MemoryLayout<sa_family_t>.size else { return nil }
    var (uid, pid) = (UInt32(0), Int32(0))
    guard address.ss_family == AF_UNIX, csys_peer(descriptor, &uid, &pid) == 0 else {
      throw EaselError(
        .refused, .noRole, "a network socket does not say who calls", advice: "use a Unix socket, or ssh")
    }
    return uid
  }

  /// The role of a Unix user, by the groups that the system reports now.
  ///
  /// - Throws: `NoRole` (refused).
  package static func user(uid: uid_t, owner: uid_t = 0) throws -> SiteUser {
    var buffer = [CChar](repeating: 0, count: 256)
    let groups = [("easel-operator", UserRole.operator), ("easel-viewer", .viewer)]
    let member = groups.first { csys_user_in_group(uid, $0.0) == 1 }?.1
    let name =
      csys_user_name(uid, &buffer, buffer.count) == 0
      ? String(decoding: buffer.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self) : "uid \(uid)"
    guard let role = uid == 0 || uid == owner ? .administrator : member else {
      throw EaselError(
        .refused, .noRole, "\(name) has no role on this site",
        advice: "ask an administrator for the group easel-viewer or easel-operator")
    }
    return SiteUser(Actor(name: name), role: role)
  }

  /// Copies bytes between the standard streams and the socket, for a user who has come by ssh.
  package static func relay() throws {
    let socket = csys_unix_connect(socket)
    guard socket >= 0 else {
      throw EaselError(.failed, .connectionLost, SystemError("connect to \(Self.socket)").description)
    }
    @Sendable func copy(from source: Int32, to target: Int32) {
      var buffer = [UInt8](repeating: 0, count: 65_536)
      while case let count = read(source, &buffer, buffer.count), count > 0,
        FrameChannel.write(buffer[..<count], to: target)
      {}
    }
    onOwnThread {
      copy(from: 0, to: socket)
      shutdown(socket, Int32(SHUT_WR))
    }
    copy(from: socket, to: 1)
  }
}
