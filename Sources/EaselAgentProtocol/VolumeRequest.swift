import EaselHostPlan

/// The first line of input of `easel-agent volumes`. The agent prints `greeting` once it has accepted the request; a failure is a line
/// on standard error and the exit status 1.
package struct VolumeRequest: Codable, Sendable {
  package static let greeting = "easel-agent volumes 1\n"
  /// A paused workload is started again if the site is silent for this long.
  package static let silenceSeconds = 60

  package enum Action: Codable, Sendable {
    /// Prints a `VolumeFolderReport`. With `changedAfter`, it also reads the folder, and measures it unless `measures` is false.
    /// With the name of the `volume`, it fails if a pod has another folder mounted in its place.
    case describe(path: String, changedAfter: String?, measures: Bool? = nil, volume: String? = nil)
    /// Runs the claim's command in its pod, and prints whether it had one: `true` or `false`.
    case runCommand(claim: String)
    /// Stops the pods of a claim, and prints a line. They start again when the input ends. The site sends a byte now and then.
    case pause(claim: String, volume: String, path: String)
    /// Stops the containers that use a volume, unless a kubelet would start them again, and prints whether none is left.
    case release(volume: String, path: String)
    /// Runs restic from the content store. The standard streams lead to its repository, and its own output goes to standard error.
    case restic(ContentReference, arguments: [String], password: String, usesRclone: Bool)
    /// Connects the standard streams to OpenSSH's SFTP server, for the copies that a control plane keeps.
    case serveCopies
    /// Makes an empty folder beside a volume, if there is room for the data, and prints its path.
    case beginRestore(path: String, bytes: Int64)
    /// Marks the folder of that name in there as complete.
    case endRestore(path: String, name: String)
    case discardRestore(path: String)
  }

  package var fence: Fence
  package var action: Action

  package init(_ action: Action, fence: Fence) {
    self.fence = fence
    self.action = action
  }
}

package struct VolumeFolderReport: Codable, Sendable {
  /// Without symbolic links.
  package var folder: String
  /// The host's clock, for `changedAfter`.
  package var time: String
  /// Of the file system that it is on.
  package var mountPoint: String?
  package var usedBytes: Int64?
  package var hasChanged: Bool?

  package init(folder: String, time: String) {
    self.folder = folder
    self.time = time
  }
}
