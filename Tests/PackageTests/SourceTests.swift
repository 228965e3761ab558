import Testing

@Suite struct SourceTests {
  /// Assembled here so that this file does not hold them itself.
  private static let machinePaths = ["/wo" + "rk/", "/tmp/ba" + "sh_jobs"]

  @Test(arguments: SourceTests.machinePaths)
  func `no tracked file names a path of the machine it was written on`(path: String) {
    let hits = Checkout.output(of: "git grep -nIF '\(path)' -- . ':!LICENSE' 2>&1; echo status $?")
    // Status 1 means no match; errors have other statuses.
    #expect(hits == "status 1\n")
  }

  @Test func `every Swift file is below 400 lines`() throws {
    for file in Checkout.files(below: "Sources", ending: ".swift") + Checkout.files(below: "Tests", ending: ".swift") {
      let lines = try Checkout.text(file).split(separator: "\n", omittingEmptySubsequences: false).count
      #expect(lines <= 401, "\(file) has \(lines) lines: it is probably two ideas")
    }
  }

  /// A lock that is only closed lives on in a child process that is being started, and refuses the next holder.
  @Test func `only the types of locks lock a file, and they unlock it`() throws {
    let locks = ["/FileLock.swift", "/EngineLock.swift", "/PresenceLock.swift", "/StoreFolder.swift"]
    for file in Checkout.files(below: "Sources", ending: ".swift") {
      let lines = try Checkout.text(file).split(separator: "\n").filter { !$0.contains("///") }
      guard lines.contains(where: { $0.contains("csys_lock_file(") || $0.contains("flock(") }) else { continue }
      #expect(locks.contains(where: file.hasSuffix), "\(file) should use FileLock")
      let unlocks = lines.contains { $0.contains("csys_close_locked(") }
      #expect(unlocks, "\(file)")
    }
  }

  /// The compiler writes the length of the file's path into such a call, so two clones would give different packages.
  @Test func `shipped code does not let a closure escape for a while`() {
    #expect(Checkout.output(of: "git grep -n withoutActuallyEscaping -- Sources; echo status $?") == "status 1\n")
  }

  @Test func `shipped code forces nothing`() throws {
    for file in Checkout.files(below: "Sources", ending: ".swift") {
      let text = try Checkout.text(file)
      #expect(!text.contains("try" + "!"), "\(file)")
      #expect(!text.contains("as" + "! "), "\(file)")
    }
  }
}
