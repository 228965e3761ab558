import EaselHostPlan
import EaselModel
import EaselProcess
import Glibc

/// `easel-agent member VERB`: what a site observes and repairs on a member. Each runs in a process of its own, as a step of a plan.
package enum MemberCommand {
  /// - Returns: the lines to print.
  package static func run(_ verb: MemberVerb, _ arguments: [String]) async throws -> [String] {
    func argument(_ index: Int) throws -> String {
      guard arguments.indices.contains(index) else {
        throw SystemError("read argument \(index + 1) of \(verb.rawValue)", number: EINVAL)
      }
      return arguments[index]
    }
    func selection() throws -> ItemSelection { ItemSelection(digests: try .init(json: Array(argument(0).utf8))) }
    // The address of an API server, and the path of a kubeconfig unless it is the administrator's.
    func objects(at index: Int) throws -> ObjectBaseline {
      let kubeconfig = arguments.dropFirst(index + 1).first.flatMap(Files.text)
      return try ObjectBaseline(APIClient(address: argument(index), kubeconfig: kubeconfig))
    }
    func input() -> [UInt8] { Array(sequence(state: ()) { _ in readLine(strippingNewline: false) }.joined().utf8) }
    // After the first argument.
    func pairs() throws -> [(String, String)] {
      try stride(from: 1, to: arguments.count, by: 2).map { (arguments[$0], try argument($0 + 1)) }
    }
    switch verb {
    case .begin: try await Baseline().beginPlan()
    case .end:
      await UnitStatus.resetRestarts(of: "kubelet")
      try await Baseline().endPlan()
    case .beginStep:
      let mode = WriteScope.Mode(rawValue: try argument(0)) ?? .writes
      try await Baseline().beginStep(WriteScope(mode, Array(arguments.dropFirst())))
    case .endStep: return try await Baseline().endStep(isComplete: arguments == ["complete"])
    case .edited:
      guard try await Baseline().hasEdit(among: arguments) else { throw SystemError("find an edit", number: ENOENT) }
    case .acceptItems where arguments.count > 1: try objects(at: 1).accept(selection())
    case .restoreItems where arguments.count > 1: return try objects(at: 1).restore(selection())
    case .acceptItems: try await Baseline().accept(selection())
    case .restoreItems: return try await Baseline().restore(selection())
    case .accept: try await Baseline().accept(ItemSelection())
    case .restore: return try await Baseline().restore(ItemSelection())
    case .acceptObjects: try objects(at: 0).accept(ItemSelection())
    case .restoreObjects: return try objects(at: 0).restore(ItemSelection())
    case .inspect: return await HostInspection(address: try argument(0)).rows().map(\.text)
    case .observe:
      let inspection = APIInspection(
        api: APIClient(address: try argument(0)), cluster: try argument(2).percentEncoded)
      return await inspection.settledRows(includesPods: try argument(1) == "all").map(\.text)
    case .addKey: try KeyRotation().add(argument(0), from: input())
    case .watch:
      guard let verb = WatchVerb(rawValue: try argument(0)) else { throw SystemError("watch", number: EINVAL) }
      return try await WatchCommand.run(verb, Array(arguments.dropFirst()))
    case .discoverHost:
      let discovery = HostDiscovery(node: try argument(0), patchDirectory: arguments.dropFirst().first)
      return [try await WatchCommand.discovery { try await discovery.run() }]
    case .keepSettings:
      return try await HostDiscovery(node: argument(0), patchDirectory: arguments.dropFirst().first).keepSettings()
    case .completeConfig: try ConfigCompletion.complete(argument(0), components: Array(arguments.dropFirst()))
    case .checkConfig: return try await SettingsCheck.unstored(argument(0))
    case .checkPatches: try await SettingsCheck.requireUnpatched(argument(2), in: argument(1), node: argument(0))
    case .packFiles:
      let files = try InheritedFiles(node: argument(1)).pack(
        for: Machine.Role(rawValue: argument(0)) ?? .worker, unshared: Array(arguments.dropFirst(2)))
      return [String(decoding: try JSONWriter.encode(files), as: UTF8.self)]
    case .unpackFiles: try InheritedFiles(node: "").unpack(.init(json: input()), includesCluster: arguments == ["all"])
    case .removeFiles: try InheritedFiles(node: "").remove()
    case .useKey: try KeyRotation().use(argument(0))
    case .spreadDNS: return try DNSPlacement.spread(APIClient(address: argument(0)))
    case .measure: return await VolumeSizes().rows(of: arguments).map(\.text)
    case .placeVolumes: return try await VolumeCommand.place(pairs(), stamp: argument(0)).map(\.text)
    case .bindVolumes:
      let binding = VolumeBinding(api: APIClient(address: try argument(0)))
      return try binding.bind(pairs())
    case .check:
      let result = CheckRun(api: APIClient(address: try argument(0)), nodes: Array(arguments.dropFirst())).run()
      return [String(decoding: try JSONWriter.encode(result), as: UTF8.self)]
    case .checkPromises:
      let check = PromiseCheck(
        api: APIClient(address: try argument(0)), name: try argument(1), nodes: Array(arguments.dropFirst(3)))
      let result = check.run(
        try argument(2).split(separator: ",").compactMap { ClusterCheck.Promise(rawValue: String($0)) })
      return [String(decoding: try JSONWriter.encode(result), as: UTF8.self)]
    case .page: try PromiseCheck.serve(page: argument(0))
    case .write: try Files.replace(argument(0), mode: 0o600, bytes: Array("written\n".utf8))
    case .echo: try CheckPod().echo()
    case .reach:
      let peers = arguments.dropFirst(2).map { $0.split(separator: "=") }.map {
        (String($0.first ?? ""), String($0.last ?? ""))
      }
      let name = try argument(1)
      let failures = CheckPod().reach(peers: peers, service: try argument(0), name: name == "-" ? nil : name)
      return [String(decoding: try JSONWriter.encode(failures), as: UTF8.self)]
    }
    return []
  }
}
