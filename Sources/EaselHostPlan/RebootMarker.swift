/// The files by which a package manager asks for a reboot.
package enum RebootMarker {
  /// That of Debian and Ubuntu, and that of SUSE.
  package static let paths = ["/run/reboot-required", "/run/reboot-needed"]
}
