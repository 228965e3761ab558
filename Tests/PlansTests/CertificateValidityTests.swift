import EaselModel
import EaselSimulation
import FoundationEssentials
import Testing

@testable import EaselPlans

@Suite struct CertificateValidityTests {
  /// By `openssl req -x509 -days 36500`: it begins with a UTCTime and ends with a GeneralizedTime.
  private let pem = """
    -----BEGIN CERTIFICATE-----
    MIIBNDCB56ADAgECAhRRivZwqwF6QiEv5WqOcINKCtGNkDAFBgMrZXAwDzENMAsG
    A1UEAwwEdGVzdDAgFw0yNjEyMjUxOTAyNDFaGA8yMTI2MTIwMTE5MDI0MVowDzEN
    MAsGA1UEAwwEdGVzdDAqMAUGAytlcAMhAHHMVFhm17aVHtqRk9SbWS3W8FoIqK+J
    DoiJ2WYn2p17o1MwUTAdBgNVHQ4EFgQUEFxYEYuklDxaZrqreVm9Ne3I4GcwHwYD
    VR0jBBgwFoAUEFxYEYuklDxaZrqreVm9Ne3I4GcwDwYDVR0TAQH/BAUwAwEB/zAF
    BgMrZXADQQCi3SyGyzuvCerLgk240qdXesRd0qF+GVAFTjgueOWloMYtiMI8GClC
    sh4HDRzw7ims7XyIEo/K320SaPfLC5AA
    -----END CERTIFICATE-----
    """
  private var body: Substring { Substring(pem.split(separator: "\n").dropFirst().dropLast().joined()) }

  @Test func `the dates are those that openssl prints, from a file and from a kubeconfig`() {
    for text in [body, Substring(Data(pem.utf8).base64EncodedString())] {
      #expect(CertificateValidity(base64: text)?.notBefore == Timestamp("2026-12-25T19:02:41Z"))
      #expect(CertificateValidity(base64: text)?.notAfter == Timestamp("2126-12-01T19:02:41Z"))
    }
  }

  @Test func `a kubelet's certificate is listed only when it was not rotated in time`() throws {
    let end = try #require(CertificateValidity(base64: body)).notAfter
    let text =
      "certificate pki/etcd/peer.crt \(body)\ncertificate /var/lib/kubelet/pki/kubelet-client-current.pem \(body)\n"
    func names(at now: Timestamp) -> [String] {
      KubeadmObservation.report(["probe": text], of: subject, now: now).certificates.map(\.name)
    }
    #expect(names(at: .zero) == ["etcd-peer"] && names(at: end) == ["etcd-peer", "kubelet-client"])
  }

  @Test func `a truncated certificate is refused, and a damaged one never crashes`() throws {
    let bytes = Array(try #require(Data(base64Encoded: String(body))))
    #expect(bytes.indices.allSatisfy { CertificateValidity(der: Array(bytes.prefix($0))) == nil })
    var random = RandomSource(seed: 1, for: "damage")
    let read = (0..<2000).compactMap { _ in CertificateValidity(der: random.damage(bytes)) }
    #expect((1..<2000).contains(read.count))
  }
}
