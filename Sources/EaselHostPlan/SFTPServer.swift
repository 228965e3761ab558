/// OpenSSH's SFTP server, which serves a folder on its standard streams.
package enum SFTPServer {
  /// Where Debian, Red Hat, SUSE and Arch have it.
  package static let searchPath = "/usr/lib/openssh:/usr/libexec/openssh:/usr/libexec/ssh:/usr/lib/ssh"
  package static let name = "sftp-server"
}
