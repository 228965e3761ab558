import Testing

@testable import EaselHosts

/// With the real `ssh -G`, which connects to nothing.
struct CipherOrderTests {
  private func ciphers(_ configuration: String) async throws -> [String] {
    let folder = TestFolder()
    folder.write("config", configuration)
    let target = SSHTarget(host: "a", destination: "127.0.0.1", config: folder("config"))
    let options = await CipherOrder.options(for: target, program: "ssh")
    return withExtendedLifetime(folder) { options.last?.split(separator: ",").map(String.init) ?? [] }
  }

  @Test func `AES-GCM comes first, and nothing is added to what the user allows`() async throws {
    let (aes, chacha) = ("aes256-gcm@openssh.com", "chacha20-poly1305@openssh.com")
    #expect(try await ciphers("").prefix(2) == [aes, chacha])
    #expect(try await ciphers("Ciphers +aes128-cbc\n").last == "aes128-cbc")
    #expect(try await ciphers("Ciphers \(chacha),aes128-ctr,\(aes)\n") == [aes, chacha, "aes128-ctr"])
    #expect(try await ciphers("Ciphers \(chacha)\n").isEmpty)
    #expect(try await ciphers("Ciphers aes128-ctr,\(aes)\n").isEmpty)
  }
}
