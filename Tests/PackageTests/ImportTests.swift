import FoundationEssentials
import Testing

/// The target table of the architecture: what each target may import of the package, beyond what all may.
private let table: [String: Set<String>] = [
  "EaselConsole": [
    "EaselSiteAPI", "EaselTerminal", "EaselModel", "EaselPlans", "EaselEngine", "EaselSimulation", "EaselClusterAPI",
  ],
  "EaselSiteAPI": ["EaselModel", "EaselPlans", "EaselSimulation", "EaselClusterAPI"],
  "EaselSite": [
    "EaselSiteAPI", "EaselRuntime", "EaselModel", "EaselPlans", "EaselSimulation", "EaselStore", "EaselHosts",
    "EaselHostPlan", "EaselAgentProtocol", "EaselProcess", "EaselContent", "EaselYAML", "EaselKube",
    "EaselClusterAPI", "EaselManagement", "EaselFiles", "CSys", "CAssets", "CSodium",
  ],
  "EaselTerminal": ["CNcurses", "CSys", "CAssets"],
  "EaselRuntime": [
    "EaselModel", "EaselPlans", "EaselEngine", "EaselSimulation", "EaselStore", "EaselHosts", "EaselHostPlan",
    "EaselAgentProtocol", "EaselProcess", "EaselContent", "EaselYAML", "EaselKube", "EaselClusterAgent",
    "EaselClusterAPI", "EaselManagement", "EaselFiles", "CSys",
  ],
  "EaselSimulation": ["EaselModel", "EaselPlans", "EaselEngine", "EaselClusterAPI"],
  "EaselEngine": ["EaselModel", "EaselPlans", "EaselClusterAPI"],
  "EaselClusterAPI": ["EaselYAML", "EaselModel", "EaselFiles", "CLibcrypto"],
  "EaselPlans": ["EaselModel", "EaselHostPlan"],
  "EaselHosts": ["EaselModel", "EaselPlans", "EaselHostPlan", "EaselAgentProtocol", "EaselProcess", "CSys", "CSodium"],
  "EaselContent": [
    "EaselModel", "EaselPlans", "EaselYAML", "EaselHostPlan", "EaselClusterAPI", "EaselProcess", "CCurl", "CArchive",
    "EaselFiles", "CAssets", "CSodium", "CSys",
  ],
  "EaselFiles": ["EaselModel", "CArchive"],
  "EaselKube": ["EaselModel", "EaselYAML", "EaselFiles", "EaselProcess", "CCurl", "CSys"],
  "EaselClusterAgent": ["EaselKube", "EaselModel", "EaselYAML", "EaselFiles", "EaselHostPlan", "EaselProcess", "CSys"],
  "EaselManagement": ["EaselClusterAPI", "EaselClusterAgent", "EaselKube", "EaselModel"],
  "EaselStore": ["EaselModel", "CSQLite", "CSodium", "CSys"],
  "EaselYAML": ["EaselModel", "CYAML"],
  "EaselModel": [],
  "EaselHostPlan": ["COpenSSL"],
  "EaselAgentProtocol": ["EaselHostPlan"],
  "EaselAgent": ["EaselHostPlan", "EaselAgentProtocol", "EaselModel", "EaselProcess", "CSys", "CTLS"],
  "EaselProcess": ["CSys"],
  "easel-agent": ["EaselAgent", "EaselHostPlan", "EaselAgentProtocol", "EaselProcess", "CSys", "CSodium"],
  // Not shipped.
  "easel-bench": [
    "EaselModel", "EaselPlans", "EaselEngine", "EaselSimulation", "EaselStore", "EaselRuntime", "EaselProcess", "CSys",
    "EaselClusterAgent", "EaselKube", "EaselYAML", "EaselManagement", "SimulatedClusterAPI",
    "EaselHosts", "EaselHostPlan",
  ],
  "easel": [
    "EaselConsole", "EaselTerminal", "EaselRuntime", "EaselSimulation", "EaselEngine", "EaselPlans",
    "EaselStore", "EaselYAML", "EaselModel", "EaselHostPlan", "EaselProcess", "CSys",
    "EaselContent", "EaselKube", "EaselClusterAgent", "EaselClusterAPI", "EaselManagement", "EaselSiteAPI",
    "EaselSite", "EaselFiles",
  ],
]

private let cTargets: Set<String> = [
  "CSys", "CNcurses", "CAssets", "CSQLite", "CYAML", "CSodium", "COpenSSL", "CCurl", "CArchive", "CLibcrypto", "CTLS",
]
private let everywhere: Set<String> = ["FoundationEssentials", "Synchronization"]

private let fileAPIs = [
  "FileManager", "FileHandle", "contentsOfFile", "toFile:", "URL(", "usualPath(", "ThemeLibrary(",
]

/// APIs that a target must not use, although it may import their module.
private let forbidden: [String: [String]] = [
  "EaselConsole": fileAPIs,
  "EaselSiteAPI": fileAPIs,
  "easel": ["HostAccess", "HostReading", "OpenPort", "UpgradeCheckup("],
]

private func allowed(_ target: String) -> Set<String> {
  let listed = table[target, default: []]
  return listed.union(everywhere).union(listed.isDisjoint(with: cTargets) ? [] : ["Glibc"])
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

  @Test(arguments: forbidden.keys.sorted())
  func `front ends leave host connections, and the console also files, to the services`(target: String) throws {
    #expect(!allowed(target).contains("EaselHosts"))
    for file in Checkout.files(below: "Sources/\(target)", ending: ".swift") {
      let text = try Checkout.text(file)
      for name in forbidden[target, default: []] where text.contains(name) {
        Issue.record("\(file) uses \(name), which belongs in EaselSite")
      }
    }
  }

  @Test func `the package gives each target the dependencies of its row and no others`() throws {
    let rows = packageRows(try Checkout.text("Package.swift"))
    #expect(Set(rows.keys) == Set(table.keys))
    for (target, dependencies) in rows {
      let surplus = dependencies.subtracting(table[target, default: []])
      #expect(surplus.isEmpty, "\(target) may not depend on \(surplus.sorted())")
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
