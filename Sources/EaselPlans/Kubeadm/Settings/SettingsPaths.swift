internal import EaselHostPlan

/// The files of a cluster's settings.
extension Paths {
  /// Easel's own inputs; a reset removes the directory.
  static let settings = "/etc/easel/settings"
  /// containerd's configuration is these two, one after the other. So only a change of the logins needs their secrets.
  static let containerdBase = "\(settings)/containerd.toml"
  static let containerdLogins = "\(settings)/containerd-logins.toml"
  static let containerdProxy = "/etc/systemd/system/containerd.service.d/90-easel-proxy.conf"
  static let proxyLogin = MemberDeclaration.proxyLogin
  static let proxyEnvironment = MemberDeclaration.proxyEnvironment
  static let replacedFiles = "\(settings)/files"
  static let registries = "/etc/containerd/certs.d"

  static let kubeletConfiguration = "/var/lib/kubelet/config.yaml"
  static let kubeletSettingsDropIn = "/etc/systemd/system/kubelet.service.d/20-easel.conf"
  /// kubeadm applies patches in the order of their names: this one after the host's own.
  static let kubeletSettingsPatch = "\(patches)/kubeletconfiguration1+merge.json"
  static let upstreams = "\(settings)/resolv.conf"
  static let resolverScript = "\(settings)/resolver.sh"

  static let apiServerManifest = "\(manifests)/kube-apiserver.yaml"
  static let kubeVIPManifest = "\(manifests)/kube-vip.yaml"
  /// Contains the virtual IP that this host may hold.
  static let virtualIP = "\(settings)/virtual-ip"

  /// The digest of each managed file as Easel left it, under the file's path.
  static let checksums = "\(settings)/checksums"
  /// What changes when etcd's manifest is edited.
  static let etcdManifestFiles: [String] = ["", checksums].map { "\($0)\(manifests)/etcd.yaml" }
  /// Copies of files that were edited by hand, under their paths. A reset keeps them.
  static let savedEdits = MemberDeclaration.saved
}
