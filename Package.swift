// swift-tools-version: 6.2
import PackageDescription

/// Every Swift target of the package is built with these settings.
let settings: [SwiftSetting] = [
  .swiftLanguageMode(.v6),
  .treatAllWarnings(as: .error),
  .enableUpcomingFeature("ExistentialAny"),
  .enableUpcomingFeature("MemberImportVisibility"),
  // In Swift 6.3, LLVM takes the exits of an async function for unreachable, and drops a store that only one branch overwrites
  // (swiftlang/swift#91911). At this cost it removes dead stores only within a block. OptimizerTests fails without it.
  .unsafeFlags(["-Xllvm", "-dse-memoryssa-otherbb-cost=1000"]),
  // The linker drops only whole sections. Without this, unused and repeated functions stay in the program, and in its memory.
  .unsafeFlags(["-Xfrontend", "-function-sections"], .when(configuration: .release)),
  // The result of this pass depends on addresses in the compiler's memory, so two builds would differ. LLVM still unrolls loops.
  .unsafeFlags(["-Xllvm", "-sil-disable-pass=loop-unroll"], .when(configuration: .release)),
]

/// For targets that wait for people, hosts and disks: a release of them is made small instead of fast. What is not in the program
/// is neither copied to a site nor kept in its memory.
let small: [SwiftSetting] = settings + [.unsafeFlags(["-Osize"], .when(configuration: .release))]

/// For the targets in which the tests spend most of their time: they are optimized in a debug build too, and keep their assertions.
let hot: [SwiftSetting] = settings + [.unsafeFlags(["-O", "-assert-config", "Debug"], .when(configuration: .debug))]

/// One row of the target table: a target's name and the targets it may import. The import test reads the same rows.
func library(_ name: String, _ imports: [String] = [], _ settings: [SwiftSetting] = settings) -> Target {
  .target(name: name, dependencies: imports.map { .byName(name: $0) }, swiftSettings: settings)
}

/// A static program would register its unwind tables at every start, and libgcc would sort them when the main thread parks. With these
/// calls turned into harmless ones, libgcc uses the index that the linker has written. A poll starts the agent twice.
let staticLinkage: [String] =
  ["-static-executable"] + ["register", "deregister"].flatMap { ["-Xlinker", "--defsym=__\($0)_frame_info=getpid"] }

/// The linker puts a digest of the program into it: two builds can be told apart. In a release it packs the relocations too, which
/// glibc 2.36 reads; GNU's linkers of Debian 12 cannot.
func executable(_ name: String, _ imports: [String], _ settings: [SwiftSetting] = settings, isStatic: Bool = false)
  -> Target
{
  .executableTarget(
    name: name, dependencies: imports.map { .byName(name: $0) }, swiftSettings: settings,
    linkerSettings: [
      .unsafeFlags(["-Xlinker", "--build-id=sha1"]),
      .unsafeFlags(
        ["-use-ld=lld", "-Xlinker", "-z", "-Xlinker", "pack-relative-relocs"]
          + (isStatic ? staticLinkage : []), .when(configuration: .release)),
    ])
}

func tests(_ name: String, _ imports: [String], exclude: [String] = []) -> Target {
  .testTarget(
    name: name, dependencies: imports.map { .byName(name: $0) }, exclude: exclude, swiftSettings: settings)
}

let package = Package(
  name: "easel",
  products: [
    .executable(name: "easel", targets: ["easel"]),
    .executable(name: "easel-agent", targets: ["easel-agent"]),
  ],
  targets: [
    executable(
      "easel", ["EaselRuntime", "EaselStore", "EaselModel", "EaselProcess", "EaselSiteAPI", "EaselSite", "EaselCLI"],
      small),
    executable(
      "easel-bench",
      [
        "EaselRuntime", "EaselEngine", "EaselPlans", "EaselStore", "EaselModel", "EaselProcess", "CSys",
        "EaselClusterAgent", "EaselKube", "EaselYAML", "EaselHosts", "EaselHostPlan", "EaselManagement",
        "SimulatedClusterAPI", "EaselSite", "EaselSiteAPI",
      ]),
    executable(
      "easel-agent", ["EaselAgent", "EaselHostPlan", "EaselAgentProtocol", "EaselProcess", "CSys"], isStatic: true),

    library(
      "EaselCLI",
      [
        "CSys", "EaselAgentProtocol", "EaselAppliance", "EaselClusterAPI", "EaselClusterAgent", "EaselConsole",
        "EaselContent", "EaselEngine", "EaselFiles", "EaselKube", "EaselManagement", "EaselModel", "EaselPlans",
        "EaselProcess", "EaselSimulation", "EaselSiteAPI", "EaselTerminal", "EaselYAML", "EaselHostPlan", "EaselFleet",
      ], small),
    library(
      "EaselConsole",
      [
        "EaselSiteAPI", "EaselTerminal", "EaselModel", "EaselPlans", "EaselEngine", "EaselSimulation",
        "EaselClusterAPI", "EaselAppliance", "EaselAgentProtocol", "EaselContent", "EaselFleet", "CSys",
      ], small),
    library(
      "EaselSiteAPI",
      [
        "EaselModel", "EaselPlans", "EaselSimulation", "EaselClusterAPI", "EaselAgentProtocol", "EaselContent",
        "EaselEngine", "CSys", "EaselProcess",
      ], small),
    library(
      "EaselSite",
      [
        "EaselSiteAPI", "EaselRuntime", "EaselModel", "EaselPlans", "EaselSimulation", "EaselStore", "EaselHosts",
        "EaselAgentProtocol", "EaselProcess", "EaselContent", "EaselYAML", "EaselKube", "EaselClusterAPI",
        "EaselManagement", "CSys", "CAssets", "CSodium", "EaselAppliance", "EaselEngine", "EaselHostPlan", "CArchive",
        "EaselFiles", "EaselFleet",
      ], small),
    library(
      "EaselFleet",
      [
        "CSys", "EaselContent", "EaselEngine", "EaselFiles", "EaselHostPlan", "EaselHosts", "EaselModel", "EaselPlans",
        "EaselProcess", "EaselYAML",
      ], small),
    library(
      "EaselAppliance",
      [
        "CSodium", "CAssets", "CSys", "EaselContent", "EaselFiles", "EaselHostPlan", "EaselHosts", "EaselModel",
        "EaselPlans", "EaselProcess", "EaselYAML", "EaselSiteAPI", "EaselAgentProtocol", "EaselEngine",
      ], small),
    library("EaselTerminal", ["CNcurses", "CSys", "CAssets"], hot),
    library(
      "EaselRuntime",
      [
        "EaselModel", "EaselPlans", "EaselEngine", "EaselSimulation", "EaselStore", "EaselHosts", "EaselHostPlan",
        "EaselAgentProtocol", "EaselProcess", "EaselContent", "EaselYAML", "EaselKube", "EaselClusterAgent",
        "EaselClusterAPI", "EaselManagement", "EaselFiles", "CSys", "CSodium", "CLibcrypto",
      ], small),
    library("EaselSimulation", ["EaselModel", "EaselPlans", "EaselEngine", "EaselClusterAPI"]),
    library("EaselEngine", ["EaselModel", "EaselPlans", "EaselClusterAPI"]),
    library("EaselClusterAPI", ["EaselYAML", "EaselModel", "EaselFiles", "CLibcrypto"], small),
    library("EaselPlans", ["EaselModel", "EaselHostPlan"], small),
    library(
      "EaselHosts",
      ["EaselModel", "EaselPlans", "EaselHostPlan", "EaselAgentProtocol", "EaselProcess", "CSys", "CSodium"],
      small),
    library(
      "EaselContent",
      [
        "EaselModel", "EaselPlans", "EaselYAML", "EaselHostPlan", "EaselClusterAPI", "EaselProcess", "EaselFiles",
        "CCurl", "CArchive", "CAssets", "CSodium", "CSys",
      ],
      small),
    library("EaselKube", ["EaselModel", "EaselYAML", "EaselFiles", "EaselProcess", "CCurl", "CSys"], small),
    library(
      "EaselClusterAgent",
      ["EaselKube", "EaselModel", "EaselYAML", "EaselFiles", "EaselHostPlan", "EaselProcess", "CSys"],
      small),
    library("EaselFiles", ["EaselModel", "EaselProcess", "CArchive", "CSys"], small),
    library(
      "EaselManagement", ["EaselClusterAPI", "EaselClusterAgent", "EaselKube", "EaselModel", "EaselProcess"], small),
    library("EaselStore", ["EaselModel", "CSQLite", "CSodium", "CSys"]),
    library("EaselYAML", ["EaselModel", "CYAML"], small),
    library("EaselModel", ["CVersions"], hot),
    library("EaselHostPlan", ["COpenSSL"], small),
    library("EaselAgentProtocol", ["EaselHostPlan", "EaselModel", "EaselProcess"], small),
    library(
      "EaselAgent", ["EaselHostPlan", "EaselAgentProtocol", "EaselModel", "EaselProcess", "EaselYAML", "CSys", "CTLS"],
      small),
    library("EaselProcess", ["CSys"]),

    .target(name: "CSys"),
    .target(name: "CNcurses", linkerSettings: [.linkedLibrary("ncursesw"), .linkedLibrary("tinfo")]),
    .target(name: "CAssets", cSettings: [.unsafeFlags(["-Wno-c23-extensions"])]),
    .target(name: "CVersions", cSettings: [.unsafeFlags(["-Wno-c23-extensions"])]),
    .systemLibrary(name: "CSQLite"),
    .systemLibrary(name: "CYAML"),
    .systemLibrary(name: "CSodium"),
    .systemLibrary(name: "COpenSSL"),
    .systemLibrary(name: "CArchive"),
    .target(name: "CCurl"),
    .target(name: "CLibcrypto"),
    .target(name: "CTLS", linkerSettings: [.linkedLibrary("ssl"), .linkedLibrary("crypto")]),
    // A terminal emulator, for tests alone.
    .systemLibrary(name: "CVterm", path: "Tests/CVterm"),

    // A server for tests alone.
    .target(name: "TestServers", dependencies: ["CSys"], path: "Tests/Servers", swiftSettings: settings),
    .target(name: "TestFiles", path: "Tests/Files", swiftSettings: settings),
    // Cluster API's controllers, an environment and an API server, for tests and benches.
    .target(
      name: "SimulatedClusterAPI", dependencies: ["TestServers", "EaselKube", "EaselModel"], path: "Tests/Simulation",
      swiftSettings: settings),

    tests("PackageTests", ["easel", "EaselCLI"]),
    .testTarget(name: "OptimizerTests", swiftSettings: hot),
    tests("ModelTests", ["EaselModel", "EaselYAML", "EaselStore", "CSys"]),
    tests(
      "EngineTests", ["EaselModel", "EaselPlans", "EaselEngine", "EaselSimulation", "EaselClusterAPI"],
      exclude: ["Goldens"]),
    tests(
      "PlansTests", ["EaselModel", "EaselPlans", "EaselHostPlan", "EaselSimulation", "TestFiles"], exclude: ["Goldens"]),
    tests(
      "AgentTests",
      [
        "TestFiles",
        "EaselAgent", "EaselHosts", "EaselModel", "EaselPlans", "EaselHostPlan", "EaselAgentProtocol", "EaselProcess",
        "CSys", "easel-agent", "EaselYAML",
      ]),
    tests(
      "ContentTests",
      [
        "EaselContent", "EaselClusterAPI", "EaselModel", "EaselPlans", "EaselHostPlan", "EaselProcess", "CSys",
        "EaselFiles", "EaselYAML", "EaselSite", "TestServers", "easel",
      ]),
    tests("KubeTests", ["EaselKube", "EaselModel", "EaselProcess", "CSys", "TestServers", "TestFiles"]),
    tests(
      "ClusterAgentTests",
      [
        "EaselClusterAgent", "EaselContent", "EaselKube", "EaselPlans", "EaselYAML", "EaselModel", "EaselProcess",
        "CSys", "easel",
      ]),
    tests(
      "ManagementTests",
      [
        "SimulatedClusterAPI", "EaselManagement", "EaselClusterAPI", "EaselClusterAgent", "EaselRuntime",
        "EaselSimulation", "EaselKube", "EaselYAML", "EaselModel", "EaselProcess", "CSys", "easel", "EaselEngine",
        "EaselSite",
      ]),
    tests("ClusterAPITests", ["EaselClusterAPI", "EaselYAML", "EaselModel", "EaselSimulation"], exclude: ["Goldens"]),
    tests(
      "SiteTests",
      [
        "EaselSiteAPI", "EaselSite", "EaselRuntime", "EaselModel", "EaselSimulation", "EaselContent", "EaselAppliance",
        "EaselCLI", "EaselFleet", "EaselHosts", "EaselFiles",
      ]),
    tests("TerminalTests", ["EaselTerminal", "CSys"]),
    tests(
      "ConsoleTests",
      [
        "EaselConsole", "EaselTerminal", "EaselModel", "EaselPlans", "EaselEngine", "EaselSimulation", "EaselYAML",
        "EaselSiteAPI", "EaselSite", "CSys", "CVterm", "easel", "EaselClusterAPI", "EaselAppliance",
        "EaselAgentProtocol", "EaselCLI", "EaselProcess", "EaselContent", "EaselFleet", "EaselFiles",
      ],
      exclude: ["Goldens"]),
    tests(
      "CommandTests",
      [
        "EaselModel", "EaselPlans", "EaselEngine", "EaselHosts", "EaselAgentProtocol", "EaselRuntime", "EaselStore",
        "EaselProcess", "CSys", "TestServers", "easel", "EaselHostPlan", "EaselSimulation", "EaselYAML", "EaselSite",
        "EaselSiteAPI", "EaselAppliance",
      ]),
  ]
)
