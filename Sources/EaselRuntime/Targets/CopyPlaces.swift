import CSys
import EaselModel
import EaselProcess

extension Host {
  /// Those of the target `control-planes`: the first three by name that respond and are not the site's own machine.
  package static func keepingCopies(among hosts: some Sequence<Host>, machines: some Sequence<Machine>) -> [Host] {
    let own = ThisMachine.addresses()
    let planes = Set(machines.filter { $0.isControlPlane && $0.status.joinedAt != nil }.compactMap(\.host?.uid))
    let usable = hosts.filter {
      planes.contains($0.uid) && $0.takesChanges && $0.spec.transport == .ssh && !own.contains($0.spec.address)
    }
    return Array(usable.sorted { NaturalOrder.precedes($0.name, $1.name) }.prefix(3))
  }
}

extension StateDirectory {
  /// The repositories of a site that has no target.
  package var volumes: String { path + "/volumes" }

  /// Whether the folder of a target is on this directory's file system.
  ///
  /// - Throws: if its earlier copies were on another one, as then it is only the mount point.
  package func holds(target folder: String, of site: Site) throws -> Bool {
    let isOnSiteDisk = isOnSameFileSystem(folder, path)
    if isOnSiteDisk, site.status.copies?[folder]?.isOnSiteDisk == false {
      throw EaselError(.failed, .copyFailed, "the file system of its earlier copies is not mounted")
    }
    return isOnSiteDisk
  }
}

package func isOnSameFileSystem(_ one: String, _ other: String) -> Bool {
  var (first, second) = (csys_status(), csys_status())
  return csys_status_of(one, true, &first) == 0 && csys_status_of(other, true, &second) == 0
    && first.device == second.device
}
