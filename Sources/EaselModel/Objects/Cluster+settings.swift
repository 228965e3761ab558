extension Cluster {
  /// How the runtime, the kubelets and the API servers of a cluster in agent mode differ from the defaults. All of it can be changed
  /// later, and none of it is secret.
  package struct Settings: Sendable, Hashable {
    package var registries: [Registry] = []
    package var proxy = Proxy()
    package var dns = DNS()
    package var kubelet = Kubelet()
    package var apiServer = APIServer()
    package var controllerManager = Component()
    package var scheduler = Component()
    package var etcd = Component()
    package var kubeProxy = KubeProxy()
    package var containerd = Containerd()
    package var files: [File] = []
    /// Whether Secrets are encrypted in etcd. Nil for no; a new cluster gets true. It cannot be turned off again.
    package var encryptSecrets: Bool?
    /// Adds the audit log and the other settings of the CIS benchmark that harm no workload.
    package var hardened = false
    /// Images that every node gets from the site's content.
    package var images: [String] = []

    package init() {}

    package var isEmpty: Bool { self == Settings() }
  }
}

extension Cluster.Settings {
  /// How containerd reaches a registry, or a mirror.
  package struct Registry: Sendable, Hashable {
    /// As in the names of images: `docker.io`, `registry.example.com:5443`.
    package var host: String
    /// URLs that are tried first, in order.
    package var mirrors: [String] = []
    /// Certificates in PEM that are trusted for this host, beside the system's.
    package var ca = ""
    package var plainHTTP = false
    /// Whether it needs a login. User and password are a secret of the site.
    package var login = false
    /// Raised when the login is replaced, so that this is a change of the definition.
    package var loginRevision = 0

    package init(host: String) { self.host = host }

    package static let loginSuffix = ".registry-login"

    /// The name of its login in `status.secrets` and in the sealed store.
    package var loginSecret: String { host + Self.loginSuffix }
  }

  /// For containerd's pulls.
  package struct Proxy: Sendable, Hashable {
    package var http = ""
    package var https = ""
    package var noProxy: [String] = []
    /// Whether it needs a login, and how often that was replaced, as for a registry.
    package var login = false
    package var loginRevision = 0

    /// Stands for the proxy among the logins. No registry can have this name.
    package static let loginHost = "PROXY"

    package init() {}
  }

  package struct DNS: Sendable, Hashable {
    /// The addresses that CoreDNS forwards to, instead of those in the host's resolv.conf.
    package var upstreams: [String] = []

    package init() {}
  }

  package struct Kubelet: Sendable, Hashable {
    /// Fields of KubeletConfiguration.
    package var config: [String: JSON] = [:]
    /// Flags, without their dashes.
    package var extraArgs: [String: String] = [:]

    package init() {}
  }

  package struct APIServer: Sendable, Hashable {
    /// Flags, without their dashes.
    package var extraArgs: [String: String] = [:]
    package var extraVolumes: [Volume] = []
    /// Further names and addresses in its certificate.
    package var certSANs: [String] = []

    package init() {}
  }

  /// A static pod of the control planes.
  package struct Component: Sendable, Hashable {
    /// Flags, without their dashes.
    package var extraArgs: [String: String] = [:]

    package init() {}
  }

  package struct KubeProxy: Sendable, Hashable {
    /// Fields of KubeProxyConfiguration.
    package var config: [String: JSON] = [:]

    package init() {}
  }

  /// A text file on the hosts. A component whose flag names it gets it mounted.
  package struct File: Codable, Sendable, Hashable {
    package var path: String
    package var content: String
    /// Octal digits; nil for 0644.
    package var mode: String?
    /// Nil for all hosts.
    package var role: Machine.Role?

    package init(path: String, content: String, mode: String? = nil, role: Machine.Role? = nil) {
      (self.path, self.content, self.mode, self.role) = (path, content, mode, role)
    }

    /// Nil unless `mode` is three octal digits, with or without a zero before them.
    package var permissions: UInt32? {
      let digits = mode ?? "644"
      guard digits.count == 3 || digits.count == 4 && digits.hasPrefix("0"), digits.allSatisfy(\.isNumber) else {
        return nil
      }
      return UInt32(digits, radix: 8)
    }
  }

  /// A path of the control-plane hosts that the API server sees.
  package struct Volume: Sendable, Hashable {
    package var name: String
    package var hostPath: String
    package var mountPath: String
    package var readOnly = false
    /// Kubernetes' type of the path, such as `File`. Nil creates a directory, unless the volume is only read.
    package var pathType: String?

    package init(name: String, hostPath: String, mountPath: String) {
      (self.name, self.hostPath, self.mountPath) = (name, hostPath, mountPath)
    }
  }

  package struct Containerd: Sendable, Hashable {
    /// Tables and keys of config.toml in its version 2, which are merged into Easel's.
    package var config: [String: JSON] = [:]

    package init() {}

    /// The table of the Kubernetes plugin, below `plugins`.
    package static let criPlugin = "io.containerd.grpc.v1.cri"
  }

  /// The entry of a registry; assigning to a missing one adds it.
  package subscript(registry host: String) -> Registry {
    get { registries.first { $0.host == host } ?? Registry(host: host) }
    set {
      if let index = registries.firstIndex(where: { $0.host == host }) {
        registries[index] = newValue
      } else {
        registries.append(newValue)
      }
    }
  }

  /// The login of a registry, or of the proxy in the form of one.
  package subscript(login host: String) -> Registry {
    get {
      guard host == Proxy.loginHost else { return self[registry: host] }
      var entry = Registry(host: host)
      (entry.login, entry.loginRevision) = (proxy.login, proxy.loginRevision)
      return entry
    }
    set {
      guard host == Proxy.loginHost else { return self[registry: host] = newValue }
      (proxy.login, proxy.loginRevision) = (newValue.login, newValue.loginRevision)
    }
  }

  /// The registries and the proxy, as far as they need a login.
  package var logins: [Registry] { (registries + [self[login: Proxy.loginHost]]).filter(\.login) }

  package var loginSecrets: [String] { logins.map(\.loginSecret) }
}
