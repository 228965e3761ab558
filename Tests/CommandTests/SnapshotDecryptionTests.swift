import EaselModel
import EaselSimulation
import EaselYAML
import FoundationEssentials
import Testing

@testable import EaselRuntime

/// kube-apiserver 1.33.4 and etcd 3.5 have written the snapshot. Each provider has written one Secret, which is larger than a page. With
/// the key `gone`, one Secret was written that was later deleted, and one that secretbox has stored again.
@Suite struct SnapshotDecryptionTests {
  private let snapshot: [UInt8]
  private static let providers = ["secretbox", "aescbc", "aesgcm"]

  init() throws {
    let file = URL(filePath: #filePath).deletingLastPathComponent().path + "/../Fixtures/encrypted-snapshot.db.gz"
    let text = try Shell.sh(#"gzip -dc "$1" | base64 -w 0"#, file)
    snapshot = Array(try #require(Data(base64Encoded: text)))
  }

  private func decrypt(_ bytes: [UInt8], wrong: String? = nil, pieceBytes: Int = 65536) throws -> SnapshotDecryption {
    let keys = Self.providers.map {
      EncryptionConfiguration.Key(
        provider: $0, name: "k", secret: Data(repeating: $0 == wrong ? 1 : 0, count: 32).base64EncodedString())
    }
    let reader = SnapshotReader { take in
      for start in stride(from: 0, to: bytes.count, by: pieceBytes) { try take(bytes[start...].prefix(pieceBytes)) }
    }
    return try SnapshotDecryption(reader, keys: keys)
  }

  @Test(arguments: [61, 4096, 4097, 1 << 24])
  func `only the current version of each Secret needs its key`(pieceBytes: Int) throws {
    let result = try decrypt(snapshot, pieceBytes: pieceBytes)
    #expect(result.decrypted == 4 && result.problems == [])
  }

  @Test(arguments: providers)
  func `another key of the same name is named`(provider: String) throws {
    let problems = try decrypt(snapshot, wrong: provider).problems
    #expect(problems.count == 1 && problems[0].contains("\(provider):v1:k"))
  }

  @Test func `damaged pages end in an error or a result`() throws {
    var random = RandomSource(seed: 1, for: "pages")
    let errors = (0..<100).count { _ in
      var bytes = snapshot
      for _ in 0..<5 { bytes[4096 * random.below(bytes.count / 4096) + random.below(48)] = UInt8(random.below(256)) }
      return (try? decrypt(bytes)) == nil
    }
    #expect(errors > 0 && (try? decrypt(Array(snapshot.prefix(9000)))) == nil)
  }
}
