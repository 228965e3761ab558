/// A change requested by a user. Every change of a spec is an intent, from the console, the command line or a file.
package enum Intent: Codable, Sendable, Hashable {
  case createCluster(name: String, spec: Cluster.Spec, labels: [String: String])
  /// Replaces a cluster's spec (`apply`, `scale`, `upgrade`, the editor). `expecting` is the edited generation, if
  /// known: unlike the resource version, it changes only with the spec. `deleteData` names layers that leave the profile and whose
  /// volume claims and custom resources are deleted with them.
  case changeCluster(name: String, spec: Cluster.Spec, expecting: Int64?, deleteData: [String] = [])
  case removeMachine(cluster: String, machine: String)
  case deleteCluster(name: String)
  /// Replaces a cluster's labels. `expecting` is the labels that were edited, if known.
  case setLabels(cluster: String, labels: [String: String], expecting: [String: String]? = nil)
  /// Runs a workflow that declares a command, on a cluster or one of its machines; `machine` can also name a volume.
  /// `arguments` are the command's, by name.
  case run(Operation.Verb, cluster: String, machine: String? = nil, arguments: [String: String] = [:])
  case addHost(name: String, spec: Host.Spec, labels: [String: String])
  /// Removes a free host; with `force`, also one that does not respond.
  case removeHost(name: String, force: Bool)
  /// Adopts a cluster with its hosts from another site, or from a lost one, without changing it. One that kubeadm has made by hand is
  /// watched first, and managed on a second request.
  case adoptCluster(Adoption)
  /// Adopts a cluster that Cluster API manages and Easel did not create. Nothing in it changes.
  case adoptObjects(ObjectAdoption)
  /// Adopts a single host from another site. `ownerEpoch` is the highest epoch that the host has accepted.
  case adoptHost(name: String, spec: Host.Spec, labels: [String: String], ownerEpoch: Int64)
  /// Removes a cluster that another site has adopted, or that Easel did not create. It keeps running.
  case forgetCluster(name: String)
  /// Records whether a host has the site's own key. The caller has already installed or removed the key.
  case setSiteKey(host: String, on: Bool)
  case setMaintenance(host: String, on: Bool)
  /// Sets the absolute path of the content folder. The caller has already read its `content.json`.
  case setContent(folder: String)
  case setDownloads(Site.Downloads)
  /// Sets how much history the site keeps; nil leaves a number as it is.
  case setHistory(operations: Int?, days: Int?)
  /// Hours between two backups of each cluster that nobody asks for; 0 for none.
  case setBackupInterval(hours: Int)
  /// Replaces the site's spec. `expecting` is the edited generation, if known.
  case configureSite(spec: Site.Spec, expecting: Int64?)
  /// Pins another key of a host, as `SHA256:...`, which somebody has compared: the host was installed anew.
  case setHostKey(host: String, key: String)
  /// Gives hosts other addresses, with the ssh settings by which they are reached there. Members must belong to one cluster.
  case changeAddresses([String: Host.Spec])
  /// Runs an action on hosts, one after another: on members of one cluster, or on one free host.
  case host(HostAction, names: [String])
  /// Adds a version of a profile, or replaces one that no cluster uses. The name is without the version.
  case importProfile(name: String, spec: Profile.Spec)
  /// Deletes a version that no cluster uses: `NAME@VERSION`.
  case deleteProfile(name: String)
  /// Changes a cluster to another version of one of its profiles, once the earlier waves are healthy with that version.
  /// Earlier releases send no wave, and wait only for the cluster `after`.
  case rollOut(Cluster.ProfileReference, cluster: String, after: String?, wave: RolloutWave? = nil)
  case addAccount(name: String, spec: Account.Spec)
  /// Removes an account that no cluster uses.
  case removeAccount(name: String)
  case addManagement(name: String, spec: Management.Spec)
  /// Forgets a management cluster that has no cluster of this site. Nothing in it changes.
  case removeManagement(name: String)
  /// Replaces the kubeconfig with which the site reaches a cluster in controller mode. The caller has already tried it.
  case setKubeconfig(cluster: String)
  case retry(operation: String, step: String?, item: String?)
  case skip(operation: String, step: String, item: String)
  case abort(operation: String)
  /// A change whose operation stages its content at once, and disrupts nodes only at the given time.
  indirect case scheduled(Intent, at: Operation.Schedule)
  /// Lets a scheduled operation continue now.
  case approve(operation: String)
}

extension Intent {
  /// Whether it can install a Kubernetes version on hosts, which the content folder must then contain.
  package var stages: Bool {
    switch unscheduled {
    case .createCluster, .changeCluster, .rollOut: true
    case .adoptCluster(let adoption): adoption.manages == true
    default: false
    }
  }

  package var changesProfiles: Bool {
    switch self {
    case .importProfile, .deleteProfile: true
    default: false
    }
  }

  /// The object whose secrets can be handed in with it: a cluster's name, `account/NAME` or `management/NAME`; nil for others.
  package var sealedObject: String? {
    switch unscheduled {
    case .createCluster(let name, _, _), .changeCluster(let name, _, _, _): name
    case .adoptObjects(let adoption): adoption.name
    case .setKubeconfig(let name): name
    case .addAccount(let name, _): "account/\(name)"
    case .addManagement(let name, _): "management/\(name)"
    default: nil
    }
  }
}

/// Actions on existing hosts.
package enum HostAction: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
  /// Drains a member first, waits until it is back, and uncordons it if Easel cordoned it.
  case reboot
  /// Drains a member first. The host stays off until it is powered on.
  case shutDown = "shut-down"
  /// Cuts the power without any preparation, to cause a failure. Only possible for simulated hosts.
  case powerOff = "power-off"
  /// Powers on a host that is off. Only possible for simulated hosts.
  case powerOn = "power-on"
  /// Removes everything that a cluster left on a free host.
  case reset
  /// Erases all data of a free box, and removes it from the site.
  case factoryReset = "factory-reset"
  /// Replaces the agent of one host, free or not.
  case upgrade
  /// Installs what a free host lacks for a node, with its own package manager.
  case installPackages = "install-packages"
  case cordon, uncordon, drain
}

/// The user who requests a change.
package struct Actor: Codable, Sendable, Hashable {
  /// For example `root`, or `alice (10.0.0.7)` over SSH.
  package var name: String

  /// The name is truncated to one line of 200 characters.
  package init(name: String) {
    self.name = String(
      String.UnicodeScalarView(name.unicodeScalars.filter { !$0.drivesTerminals }.prefix(200)))
  }
}

/// The result of an intent: the operation that implements it, or nil if none was needed.
package struct Submission: Codable, Sendable, Hashable {
  package var operation: ObjectReference?
  /// A sentence that describes the accepted change.
  package var message: String

  package init(operation: ObjectReference?, message: String) { (self.operation, self.message) = (operation, message) }
}
