internal import EaselHostPlan

/// The paths that are the same on every host; `InstallLayout` has the others.
/// Easel's own files are in /etc/easel, /run/easel-plans or the directories of staged files, so
/// that a reset can remove them.
enum Paths {
  static let plugins = "/opt/cni/bin"

  /// The cluster of the host; agents report its uid.
  static let member = "/etc/easel/member.json"
  /// Exists after kubeadm init or join has finished; contains the cluster's uid.
  static let complete = MemberDeclaration.completeMark
  /// The cluster's definition as last published from this host, for when the API is down or the site is lost.
  static let definition = "/etc/easel/definition.json"
  static let kubeadmConfig = "/etc/easel/kubeadm.yaml"
  /// kubeadm's configuration for an upgrade.
  static let upgradeConfig = "/etc/easel/kubeadm-upgrade.yaml"
  /// What holds for this host's kubelet alone: kubeadm lays it over the cluster's settings each time it writes them.
  static let patches = MemberDeclaration.patches
  static let kubeletPatch = "/etc/easel/patches/kubeletconfiguration+merge.yaml"
  /// Arguments of `ip -batch`.
  static let routes = "/etc/easel/routes"
  static let networkScript = "/etc/easel/network.sh"
  static let containerdStamp = MemberDeclaration.containerdStamp

  /// Temporary files of plans; separate from the agent's directory.
  static let run = "/run/easel-plans"
  static let joinConfig = "/run/easel-plans/kubeadm-join.yaml"
  static let mintConfig = "/run/easel-plans/kubeadm-mint.yaml"
  /// The manifests of the cluster's agent, which can contain secrets.
  static let agent = "/run/easel-plans/agent"
  static let kubectlCache = "/run/easel-plans/kubectl-cache"

  static let archives = "/var/lib/easel-images"
  static let backups = "/var/lib/easel-backup"

  /// Programs of the content that a package may have too: its files are never overwritten.
  static let runtime = "/opt/easel/bin"
  static let containerdUnit = "/etc/systemd/system/containerd.service"
  static let containerdConfig = "/etc/containerd/config.toml"
  static let containerdSaved = "/etc/containerd/config.toml.easel-saved"
  static let kubeletUnit = "/etc/systemd/system/kubelet.service"
  static let kubeletDropIn = "/etc/systemd/system/kubelet.service.d/10-kubeadm.conf"
  static let routesUnit = "/etc/systemd/system/easel-routes.service"
  static let sysctls = "/etc/sysctl.d/90-easel.conf"
  static let modules = "/etc/modules-load.d/easel.conf"
  /// containerd uses the first file by name, and others may have left theirs.
  static let network = "/etc/cni/net.d/00-easel.conflist"

  static let networkManager = "/etc/NetworkManager/conf.d/90-easel.conf"
  /// For a containerd whose unit names another configuration file.
  static let containerdConfigDropIn = "/etc/systemd/system/containerd.service.d/90-easel-config.conf"
  static let adminConfig = "/etc/kubernetes/admin.conf"
  static let kubeletConfig = "/etc/kubernetes/kubelet.conf"
  static let manifests = "/etc/kubernetes/manifests"
}
