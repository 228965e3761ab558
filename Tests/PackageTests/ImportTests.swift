import FoundationEssentials
import Testing

/// What each target may import of the package, beyond what all may: its dependencies in Package.swift.
private let table = packageRows((try? Checkout.text("Package.swift")) ?? "")

private let cTargets: Set<String> = [
  "CSys", "CNcurses", "CAssets", "CSQLite", "CYAML", "CSodium", "COpenSSL", "CCurl", "CArchive", "CLibcrypto", "CTLS",
  "CVersions",
]
private let everywhere: Set<String> = ["FoundationEssentials", "Synchronization"]

private let fileAPIs = [
  "FileManager", "FileHandle", "contentsOfFile", "toFile:", "URL(", "usualPath(", "ThemeLibrary(",
]

/// APIs that a target must not use, although it may import their module.
private let forbidden: [String: [String]] = [
  "EaselConsole": fileAPIs,
  "EaselSiteAPI": fileAPIs,
]

private func allowed(_ target: String) -> Set<String> {
  let listed = table[target, default: []]
  return listed.union(everywhere).union(listed.isDisjoint(with: cTargets) && target != "easel" ? [] : ["Glibc"])
}

@Suite struct ImportTests {
  @Test(arguments: Checkout.folders(in: "Sources"))
  func `every file of a target imports only what the target table allows`(target: String) throws {
    let files = Checkout.files(below: "Sources/\(target)", ending: ".swift")
    if cTargets.contains(target) {
      #expect(files.isEmpty, "\(target) is a C target and holds Swift files")
      return
    }
    #expect(table[target] != nil, "\(target) has no row in the target table")
    #expect(!files.isEmpty, "\(target) holds no Swift files")
    for file in files {
      for module in imports(of: try Checkout.text(file)) where !allowed(target).contains(module) {
        Issue.record("\(file) imports \(module), which the target table does not allow to \(target)")
      }
    }
  }

  @Test(arguments: ["EaselCLI", "EaselConsole", "EaselSiteAPI", "EaselAppliance"])
  func `front ends reach neither the handler, the runtime, the store nor hosts`(target: String) {
    #expect(table[target]?.isEmpty == false)
    // A box reads the code of an invitation.
    let below = target == "EaselAppliance" ? [] : ["EaselHosts"]
    #expect(allowed(target).isDisjoint(with: ["EaselSite", "EaselRuntime", "EaselStore"] + below))
  }

  @Test(arguments: forbidden.keys.sorted())
  func `the console and the API use no files of their own`(target: String) throws {
    for file in Checkout.files(below: "Sources/\(target)", ending: ".swift") {
      let text = try Checkout.text(file)
      for name in forbidden[target, default: []] where text.contains(name) {
        Issue.record("\(file) uses \(name), which belongs behind UserFiles")
      }
    }
  }

  @Test func `imports are found in each form in which they can be written`() {
    let text = """
      import A
      package import B
      @testable import C
        @preconcurrency public import D
      import struct E.Thing
      // import F
      let words = "import G"
      #if os(Linux)
      import H
      #endif
      """
    #expect(imports(of: text) == ["A", "B", "C", "D", "E", "H"])
  }
}

/// The modules that a file imports, in the order of its lines.
private func imports(of text: String) -> [String] {
  text.split(separator: "\n").compactMap { line in
    var words = line.split(whereSeparator: { $0 == " " || $0 == "\t" })
    while let first = words.first, first.hasPrefix("@") || ["public", "package", "internal", "private"].contains(first)
    {
      words.removeFirst()
    }
    guard words.first == "import", words.count > 1 else { return nil }
    words.removeFirst()
    let kinds: Set<Substring> = ["struct", "class", "enum", "protocol", "typealias", "func", "var", "let"]
    if let first = words.first, kinds.contains(first) { words.removeFirst() }
    return words.first.map { String($0.prefix { $0 != "." }) }
  }
}

/// `library("Name", [...])` and `executable("name", [...])` of the manifest.
private func packageRows(_ text: String) -> [String: Set<String>] {
  var rows: [String: Set<String>] = [:]
  let flat = text.split(separator: "\n").filter { !$0.drop { $0 == " " }.hasPrefix("//") }.joined(separator: " ")
  for opening in ["library(", "executable("] {
    for part in flat.split(separator: opening, omittingEmptySubsequences: false).dropFirst() {
      let names = part.prefix { $0 != ")" }.split(separator: "\"", omittingEmptySubsequences: false)
      let quoted = stride(from: 1, to: names.count, by: 2).map { String(names[$0]) }
      guard part.drop(while: { $0 == " " }).hasPrefix("\""), let name = quoted.first else { continue }
      rows[name] = Set(quoted.dropFirst())
    }
  }
  return rows
}
