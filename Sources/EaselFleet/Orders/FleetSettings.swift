import EaselHostPlan
import EaselModel
import EaselYAML

/// `fleet.yaml`.
package struct FleetSettings: Codable, Sendable, Hashable {
  static let file = "fleet.yaml"

  package var format = 1
  package var name: String
  package var simulated: Bool?
  package var syncSeconds = 300
  package var heartbeatSeconds = 1800
  /// After how many days without a report a site that only a stick reaches is silent.
  package var stickDays = 35
  /// How many repositories beside the fleet's take the reports. A push lists every ref of its repository.
  package var reportShards = 0
  /// A web server with a copy of the folder `content`.
  package var contentURL: String?

  package init(name: String) { self.name = name }

  /// - Parameter isStrict: false skips unknown fields, which a later release may have added.
  package init(at commit: String, in git: Git, isStrict: Bool = false) throws {
    struct Head: Decodable { var format: Int? }
    let bytes = try git.read(["\(commit):\(Self.file)"])[0] ?? []
    if let format = try YAMLReader.value(Head.self, bytes: bytes, file: Self.file, isOurs: false)?.format, format != 1 {
      throw EaselError(
        .refused, .unknownVersion, "this release reads format 1, not \(format)", advice: "upgrade Easel",
        file: Self.file)
    }
    guard let settings = try YAMLReader.value(Self.self, bytes: bytes, file: Self.file, isOurs: isStrict) else {
      throw EaselError(.notFound, .noFleet, "it is missing or empty", file: Self.file)
    }
    self = settings
    let limits = [
      ("syncSeconds", syncSeconds, 5...86_400),
      ("heartbeatSeconds", heartbeatSeconds, min(syncSeconds, 86_400)...604_800),
      ("stickDays", stickDays, 1...1000), ("reportShards", reportShards, 0...1024),
    ]
    for (field, value, range) in limits where !range.contains(value) {
      throw EaselError(
        .usage, .invalidSetting, "it must be from \(range.lowerBound) to \(range.upperBound)", field: field,
        file: Self.file)
    }
  }

  /// `shops.git` has `shops-reports-0.git` and so on.
  package func shardURLs(beside url: String) -> [String] {
    let base = url.hasSuffix("/") ? url.dropLast() : url[...]
    let suffix = base.hasSuffix(".git") ? ".git" : ""
    return (0..<reportShards).map { "\(base.dropLast(suffix.count))-reports-\($0)\(suffix)" }
  }

  package func reportURL(of site: String, beside url: String) -> String {
    guard reportShards > 0 else { return url }
    return shardURLs(beside: url)[SHA256.digest(site.utf8).prefix(4).reduce(0) { $0 << 8 | Int($1) } % reportShards]
  }
}

func shortDigest(_ parts: [String]) -> String { String(SHA256.hex(parts.joined(separator: "\n").utf8).prefix(14)) }
