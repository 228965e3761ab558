import EaselModel

let receiverHelp =
  "A webhook such as https://ntfy.example.com/easel, an Alertmanager such as alertmanager+http://10.0.0.5:9093, or a program such as /usr/local/bin/notify"

extension SiteSetting {
  var option: OptionDefinition {
    var field = Self.fields[name]
    field?.check = { [self] values in
      // The command creates that key.
      if name == "backup-key", values == ["new"] { return }
      var spec = Site.Spec()
      try self.set(&spec, values)
    }
    return .value(name, placeholder, help, repeats: repeats, choices: choices, field: field)
  }

  private static let fields: [String: FormField] = [
    "renew-certificates": FormField("Renew certificates"),
    "repair": FormField(
      "Repair", names: ["off": "Nothing", "drift": "What is missing or stopped", "all": "Also what hangs or is full"],
      help:
        "Puts back files, objects and routes, and starts services. The widest choice also restarts what hangs, frees disks and repairs etcd"
    ),
    "repair-after": FormField(
      "Wait before a repair", example: "30m", unit: .minutes,
      help: "How long an automatic repair waits if the cluster still works"),
    "enforce": FormField(
      "Undo changes of", example: "/etc/containerd/config.toml", source: .words(Site.Automation.enforceable),
      empty: "nothing", emptyValue: "none",
      help: "Files and objects that a repair also restores after someone has edited them"),
    "follow-addresses": FormField("Follow new addresses"),
    "replace-after": FormField(
      "Replace a dead machine", example: "30m", unit: .minutes, empty: "never", emptyValue: "0",
      help: "After a machine has been dead for this long, a free host takes its place. The least is 5m"),
    "health-gate": FormField("Check between nodes"),
    "backup-volumes": FormField("Back up volumes"),
    "backup-to": FormField(
      "Send copies to", example: "/mnt/nas/easel", source: .copyTargets, empty: "nowhere", emptyValue: "none",
      help:
        "A folder on the site's machine, a stick such as stick:copies, a server such as ssh://easel@nas/copies, or a cloud such as rclone:s3:copies"
    ),
    "backup-key": FormField(
      "Key for the copies", example: "new", empty: "automatic",
      help:
        "Usually you leave this as it is: the first target gets a key, and you get its recovery key. Type new to replace the key, or paste the public key of another site"
    ),
    "notify": FormField(
      "Send alerts to", example: "https://ntfy.example.com/easel", empty: "nobody", emptyValue: "none",
      help: receiverHelp),
    "heartbeat": FormField(
      "Send a heartbeat to", example: "https://uptime.example.com/ping", empty: "nobody", emptyValue: "none",
      help:
        "It gets a call every minute, so that it can tell you when the whole site is down. It is written like a receiver of alerts"
    ),
    "metrics-file": FormField(
      "Write metrics to", example: "/var/lib/node-exporter/easel.prom", empty: "no file", emptyValue: "none",
      help: "A file for the textfile collector of node-exporter. It is written every minute"),
  ]
}
