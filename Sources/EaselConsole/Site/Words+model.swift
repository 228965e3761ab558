internal import EaselModel
internal import EaselPlans
internal import EaselTerminal

extension Words {
  /// The translated text of a model value; its own text if there is no translation.
  static func word(_ value: some Spoken) -> String { words[value.rawValue] ?? value.words }

  static func verb(_ verb: Operation.Verb) -> String { word(verb) }

  /// Translations by raw value: phases, states, roles, modes, verbs and effects.
  static let words: [String: String] = [
    "Pending": tr("Pending"), "Provisioning": tr("Provisioning"), "Running": tr("Running"), "Scaling": tr("Scaling"),
    "Upgrading": tr("Upgrading"), "Draining": tr("Draining"), "Deleting": tr("Deleting"), "Failed": tr("Failed"),
    "Ready": tr("Ready"), "NotReady": tr("Not ready"), "Unknown": tr("Unknown"), "Blocked": tr("Blocked"),
    "Stopped": tr("Stopped"), "Succeeded": tr("Succeeded"), "Aborted": tr("Aborted"),
    "control-plane": tr("control plane"), "worker": tr("worker"),
    "agent": tr("agent"), "appliance": tr("appliance"), "controller": tr("controller"),
    "local": tr("this machine"), "ssh": tr("ssh"), "simulated": tr("simulation"),
    "root": tr("root"), "sudo": tr("sudo"), "sudoPassword": tr("sudo with a password"),
    "repave": tr("data lost"), "halt": tr("shuts down"), "reboot": tr("reboots"), "restart": tr("services restart"),
    "reload": tr("settings change"), "no-op": tr("none"),
    "data-lost": tr("data lost"), "shuts-down": tr("shuts down"), "reboots": tr("reboots"),
    "services-restart": tr("services restart"), "pods-move": tr("pods move"),
    "leaves-cluster": tr("leaves cluster"), "leaves-etcd": tr("leaves etcd"), "joins-cluster": tr("joins cluster"),
    "starts": tr("starting"), "installs-software": tr("installs software"), "no-new-pods": tr("no new pods"),
    "schedulable": tr("schedulable"), "settings-change": tr("settings change"), "none": tr("none"),
    "joins-this-site": tr("joins this site"),
    "create-cluster": tr("create cluster"), "scale-control-plane": tr("scale control plane"),
    "scale-pool": tr("scale pool"), "change-cluster": tr("change cluster"), "upgrade-cluster": tr("upgrade cluster"),
    "renew-certificates": tr("renew certificates"), "renew-keys": tr("renew keys"),
    "remove-machine": tr("remove machine"),
    "replace-machine": tr("replace machine"), "backup-cluster": tr("back up cluster"),
    "delete-cluster": tr("delete cluster"), "add-host": tr("add host"),
    "remove-host": tr("remove host"), "cordon-machine": tr("cordon machine"),
    "uncordon-machine": tr("uncordon machine"), "drain-machine": tr("drain machine"),
    "reboot-machines": tr("reboot machines"), "shut-down-machines": tr("shut down machines"),
    "power-on-machines": tr("power on machines"), "reboot-host": tr("reboot host"),
    "shut-down-host": tr("shut down host"), "power-on-host": tr("power on host"), "reset-host": tr("reset host"),
    "factory-reset-host": tr("factory reset host"), "factory-reset": tr("factory reset"),
    "manage-cluster": tr("manage cluster"), "release-cluster": tr("release cluster"),
    "adopt-cluster": tr("adopt cluster"), "adopt-host": tr("adopt host"), "upgrade-host": tr("upgrade host"),
    "change-profile": tr("change profile"), "upgrade-agent": tr("upgrade agent"), "upgrade-tools": tr("upgrade tools"),
    "upgrade-providers": tr("upgrade providers"), "patch-cluster": tr("patch cluster"),
    "install-packages": tr("install packages"),
    "restore-cluster": tr("restore cluster"), "restore-volume": tr("restore volume"),
    "recover-cluster": tr("recover cluster"), "repair-cluster": tr("repair cluster"),
    "check-cluster": tr("check cluster"), "accept-changes": tr("accept changes"),
    "change-addresses": tr("change addresses"), "power-off-host": tr("power off host"),
    "Installing": tr("Installing"), "Healthy": tr("Healthy"), "Degraded": tr("Degraded"), "Removing": tr("Removing"),
    "network": tr("network"), "storage": tr("storage"), "addon": tr("add-on"),
    "install": tr("install"), "change": tr("change"), "remove": tr("remove"), "unchanged": tr("unchanged"),
  ]
}
