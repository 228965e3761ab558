import EaselHostPlan
import EaselModel
import Glibc

/// The certificates that a node depends on, and that `kubeadm certs check-expiration` does not show.
enum UnlistedCertificates {
  private static let rotated = "/var/lib/kubelet/pki/kubelet-client-current.pem"
  static let unrenewed = "its kubelet.conf has a certificate that the kubelet does not renew"

  /// That of kubelet.conf, in Base64, unless it is the one that the kubelet renews. Once it has expired, the kubelet no longer starts.
  static var ofKubelet: String? {
    guard let kubeconfig = Kubeconfig(at: "/etc/kubernetes/kubelet.conf"), kubeconfig.certificateFile != rotated else {
      return nil
    }
    // A file can also have the key, which must not leave the host.
    let pem = kubeconfig.certificate
    return pem.firstRange(of: "-----BEGIN CERTIFICATE-----").map { header in
      String(pem[header.upperBound...].prefix { $0 != "-" }.filter { !$0.isWhitespace })
    }
  }

  /// The components that run with a certificate which is no longer in their kubeconfig.
  ///
  /// - Parameter renewed: the files that have a new certificate; nil takes any write for a renewal.
  static func inMemory(among renewed: Set<String>? = nil) async -> [Defect] {
    var found: [Defect] = []
    for pod in ["kube-controller-manager", "kube-scheduler"] {
      var status = stat()
      guard let file = PodManifest(pod: pod)?.hostPath(of: "kubeconfig"), renewed?.contains(file) != false,
        stat(file, &status) == 0, let running = await HostReader().runningSeconds(of: pod)
      else { continue }
      let age = Int64(time(nil) - status.st_mtim.tv_sec)
      if age >= 0, age < running - 1 { found.append(Defect(.oldCertificate, pod)) }
    }
    return found
  }

  /// Easel's own renewal would not notice these.
  static func obstacles() async -> [String] {
    let kubelet = "\(unrenewed): let its client-certificate and client-key name \(rotated)"
    return await inMemory().map { "\($0.text): restart it" } + (ofKubelet == nil ? [] : [kubelet])
  }
}
