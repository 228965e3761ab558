import EaselModel
import EaselSimulation
import FoundationEssentials
import Testing

@Suite struct SecretFilterTests {
  @Test(arguments: [
    ("kubeadm join x:6443 --token abcdef.0123456789abcdef --v=2", "0123456789abcdef"),
    ("HTTPS_PROXY=http://me:s3cr@t@proxy:3128", "s3cr"),
    (#"{"password":"hunter22","user":"me"}"#, "hunter22"), ("Authorization: Basic bWU6eW91", "bWU6eW91"),
    ("    client-key-data: TFMwdExT", "TFMwdExT"),
    ("got eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJ4In0.c2ln from pod", "eyJzdWIi"),
    ("-----BEGIN RSA PRIVATE KEY-----\nMIIEow\n-----END RSA PRIVATE KEY-----", "MIIEow"),
    ("--certificate-key=0f0f0f0f", "0f0f"),
    (
      "Env:[]EnvVar{EnvVar{Name:A,Value:,ValueFrom:nil,},EnvVar{Name:DSN,Value:a b,hunter2,ValueFrom:nil,},}", "hunter2"
    ),
    (#"{"name":"API_TOKEN","value":"hunter2"}"#, "hunter2"), (#"{\"name\":\"PASS\",\"value\":\"hunter2\"}"#, "hunter2"),
  ])
  func `what has the form of a secret is removed, and the next line stays`(text: String, secret: String) {
    let filtered = SecretFilter(values: []).filter(text + "\nnext line")
    #expect(!filtered.contains(secret) && filtered.hasSuffix("\nnext line"), "\(filtered)")
  }

  @Test func `ordinary lines stay as they are`() {
    let text =
      "GET https://10.0.0.1:6443/api failed\nsecrets \"web\" not found\nregistry.k8s.io/etcd@sha256:ab12 pulled"
    #expect(SecretFilter(values: ["", "on"]).filter(text) == text)
  }

  @Test(arguments: 1...20 as ClosedRange<UInt64>)
  func `a known value is removed wherever it stands, also as base64`(seed: UInt64) {
    var random = RandomSource(seed: seed, for: "secrets")
    func word(_ count: Int) -> String {
      String(decoding: (0..<count).map { _ in UInt8(33 + random.below(94)) }, as: UTF8.self)
    }
    let (value, key) = (word(12), word(64))
    let encoded = Data(value.utf8).base64EncodedString()
    let filtered = SecretFilter(values: [value, "user:\n  data: \(key)\n"]).filter(
      [value, encoded, key, value].map { word(9) + $0 }.joined())
    #expect(![value, encoded, key].contains { filtered.contains($0) })
  }

  @Test func aValueThatTheStoreHasInBase64IsRemovedAsPlainText() {
    #expect(
      SecretFilter(values: ["aHVudGVyMmh1bnRlcjI="]).filter("login with hunter2hunter2 failed")
        == "login with <secret> failed")
  }
}
