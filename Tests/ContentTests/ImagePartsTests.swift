import EaselModel
import EaselYAML
import Testing

@testable import EaselContent

@Suite struct ImagePartsTests {
  private func scan(_ spec: String, kind: String = "Till") throws -> (images: [String], gaps: [String]) {
    let text = "{apiVersion: v1, kind: \(kind), metadata: {name: a}, spec: \(spec)}"
    let found = ImageScan.images(
      in: try YAMLReader.documents(bytes: Array(text.utf8), file: "", dialect: .kubernetes)[0].root.json)
    return (Set(found.images.map(\.reference)).sorted(), found.gaps.map(\.message))
  }

  @Test(arguments: [
    "{scanner: {repository: r.example/shop, image: till, version: '1.20'}}",
    "{image: {registry: r.example, repository: shop/till, tag: '1.20'}}",
    "{image: {repository: r.example/shop, name: till, tag: '1.20'}}",
    "{scanner: {name: other, repository: r.example/shop/till, tag: '1.20', version: '3'}}",
    "{image: r.example/shop/till, version: '1.20'}", "{baseImage: r.example/shop/till, version: '1.20'}",
    "{registry: other.example, image: r.example/shop/till, tag: '1.20'}",
    "{registry: r.example/, image: 'shop/till:1.20'}",
    "{agentImage: r.example/shop/till, agentImageTag: '1.20', version: '3'}",
    "{global: {hub: r.example/shop, tag: '1.20', proxy: {image: till}}}",
    #"{values: '{"global": {"hub": "r.example/shop", "tag": "1.20", "proxy": {"image": "till"}}}'}"#,
    "{env: [{name: TILL_IMAGE, value: r.example/shop/till}, {name: TILL_IMAGE_TAG, value: '1.20'}]}",
    "{args: [--image-repository=r.example/shop/till, --image-tag, '1.20']}",
  ])
  func `the parts give one image`(spec: String) throws {
    let found = try scan(spec)
    #expect(found.images == ["r.example/shop/till:1.20"] && found.gaps.isEmpty, "\(found)")
  }

  @Test(arguments: [
    "{chart: {repository: 'https://charts.example', name: till, version: 1.0.0}}", "{name: shop.example, version: v1}",
    "{repository: shop/till, tag: v1}", "{image: logo.png, version: 2}",
    "{scanner: {enabled: false, repository: r, image: till, version: v1}}",
  ])
  func `other fields give none`(spec: String) throws {
    let found = try scan(spec)
    #expect(found.images.isEmpty && found.gaps.isEmpty, "\(found)")
  }

  @Test(arguments: ["{repository: r.example/shop, image: till}", "{hub: r.example/shop, tag: v1}"])
  func `parts that give no whole image are named`(spec: String) throws {
    #expect(try scan(spec).gaps.map { $0.contains("r.example/shop") } == [true])
  }

  @Test func `an operator that is told its own image is named`() throws {
    let pod = "{containers: [{name: a, image: 'op:1', env: [{name: OPERATOR_IMAGE, value: 'op:1'}]}]}"
    #expect(try scan(pod, kind: "Pod").gaps.count == 1)
  }

  @Test(arguments: 0..<30)
  func `a reference that is cut at any slashes is joined again`(seed: Int) throws {
    let random = Upstream.bytes("\(seed)", 4).map(Int.init)
    let path = ["r.example:5000"] + (0..<2 + random[0] % 3).map { "part-\($0)" }
    let cut = 1 + random[1] % (path.count - 1)
    let version = random[2] % 2 == 0 ? ":v\(seed)" : "@sha256:" + String(repeating: "a", count: 64)
    let key = ["registry", "hub", "repository"][random[3] % 3]
    let (head, tail) = (path[..<cut].joined(separator: "/"), path[cut...].joined(separator: "/"))
    let found = try scan("{\(key): '\(head)', image: '\(tail)', version: '\(version.dropFirst())'}")
    #expect(found.images == [path.joined(separator: "/") + version])
  }
}
