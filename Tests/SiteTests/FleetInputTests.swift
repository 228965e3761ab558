import EaselModel
import EaselSimulation
import Testing

@testable import EaselFleet

@Suite struct FleetInputTests {
  @Test(arguments: 1...20 as ClosedRange<UInt64>)
  func `an address prints no part of any token, and keeps it whole`(seed: UInt64) {
    var random = RandomSource(seed: seed)
    for _ in 0..<50 {
      let token =
        "Q"
        + (0..<random.below(8)).map { _ in ["Q", "/", "@", ":", "#", "%", "?", "+", "="][random.below(9)] }.joined()
      let place = ["git.example", "10.0.0.1:3000", "[::1]"][random.below(3)] + ["/a.git", "/a/b"][random.below(2)]
      let text = "https://shop:\(token)@\(place)"
      #expect("\(RemoteAddress(text))" == "https://\(place)" && RemoteAddress(text).whole.text == text)
    }
  }

  @Test(arguments: 1...20 as ClosedRange<UInt64>)
  func `a list of sites is the same as typed lines and as a spreadsheet`(seed: UInt64) throws {
    var random = RandomSource(seed: seed)
    let sites = (0...random.below(9)).map { (name: "shop\($0)", region: ["", "south", "north"][random.below(3)]) }
    let expected = sites.map {
      SiteList.Entry(name: $0.name, fingerprint: nil, labels: $0.region.isEmpty ? [:] : ["region": $0.region])
    }
    let (separator, quote, end) = (
      [",", ";", "\t"][random.below(3)], ["", "\""][random.below(2)], ["\n", "\r\n"][random.below(2)]
    )
    let rows = ([["Name", "region"]] + sites.map { [$0.name, $0.region] }).map { seed % 2 == 0 ? $0 : $0.reversed() }
    let sheet = rows.map { $0.map { quote + $0 + quote }.joined(separator: separator) + end }.joined()
    let typed = sites.map { $0.name + ($0.region.isEmpty ? "" : "  region=\($0.region)") + " # a note" + end }.joined()
    for text in [sheet, typed] {
      #expect(try SiteList(text, file: "list", needsFingerprints: false, labels: [:]).entries == expected)
      #expect(throws: EaselError.self) {
        try SiteList(text + "shop0", file: "list", needsFingerprints: false, labels: [:])
      }
    }
  }

  @Test(arguments: 1...20 as ClosedRange<UInt64>)
  func `a signer's line that is cut anywhere is a problem, or names the same key`(seed: UInt64) {
    var random = RandomSource(seed: seed)
    let key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
    let start = ["alice ", "\"Alice Martin\"\t", "a@example.com,b namespaces=\"git\" "][random.below(3)]
    let line = Array((start + key + " a comment").utf8)
    #expect(SignerList(line).entries.map(\.key) == [key])
    for length in 1..<line.count {
      let list = SignerList(Array(line[..<length]))
      #expect(list.entries.map(\.key) == (length < (start + key).count ? [] : [key]))
      #expect(list.entries.count + list.problems.count == 1)
    }
  }
}
