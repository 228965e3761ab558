import EaselPlans
import EaselSimulation
import FoundationEssentials
import Testing

@Suite struct ClusterKeysTests {
  @Test(arguments: ClusterKeys.files)
  func `each file that is missing, cut off or of another pair is named`(name: String) throws {
    let good = try TestKeys.files.get()
    func problems(_ bytes: [UInt8]?) -> [String] {
      var files = good
      files[name] = bytes
      return ClusterKeys.problems(in: files)
    }
    #expect(problems(nil) == ["\(name) is missing"])
    #expect(problems(good[name].map { Array($0.prefix($0.count / 2)) }) == ["\(name) is damaged"])
    let other = (name.hasPrefix("pki/ca.") ? "pki/etcd/ca" : "pki/ca") + (name.hasSuffix(".key") ? ".key" : ".crt")
    let mismatch = problems(good[other])
    #expect(mismatch.count == 1 && mismatch.allSatisfy { $0.contains("does not match") && $0.contains(name) })
  }

  @Test(arguments: [
    "genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048", "ecparam -genkey -name prime256v1",
    "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-384",
  ])
  func `other formats of keys match their own certificate, also in a bundle`(generate: String) throws {
    var files = try TestKeys.files.get()
    let key = try Shell.sh("openssl \(generate)")
    let certificate = try Shell.sh(#"printf %s "$1" | openssl req -x509 -key /dev/stdin -subj /CN=test"#, key)
    files["pki/ca.key"] = Array(key.utf8)
    #expect(ClusterKeys.problems(in: files) == ["pki/ca.key does not match pki/ca.crt"])
    files["pki/ca.crt"]? += Array(certificate.utf8)
    #expect(ClusterKeys.problems(in: files) == [])
  }

  @Test(arguments: 1...3 as ClosedRange<UInt64>)
  func `one changed bit anywhere in the numbers of an RSA key is found`(seed: UInt64) throws {
    var random = RandomSource(seed: seed, for: "keys")
    let good = try TestKeys.files.get().filter { $0.key.hasPrefix("pki/sa.") }
    let lines = String(decoding: good["pki/sa.key"] ?? [], as: UTF8.self).split(separator: "\n").map(String.init)
    let original = Array(try #require(Data(base64Encoded: lines.dropFirst().dropLast().joined())))
    func isFound(_ bytes: [UInt8]) -> Bool {
      var files = good
      files["pki/sa.key"] = Array("\(lines[0])\n\(Data(bytes).base64EncodedString())\n\(lines[lines.count - 1])\n".utf8)
      return ClusterKeys.problems(in: files).contains { $0.hasPrefix("pki/sa.key") }
    }
    #expect(!isFound(original))
    for _ in 0..<12 {
      var bytes = original
      // After the sequence's header and the version.
      let index = 7 + random.below(bytes.count - 7)
      bytes[index] ^= 1 << random.below(8)
      #expect(isFound(bytes), "byte \(index) of \(Data(original).base64EncodedString())")
    }
  }
}
