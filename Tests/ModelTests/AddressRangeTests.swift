import EaselModel
import Testing

@Suite struct AddressRangeTests {
  @Test(arguments: [
    "", "192.0.2.9", "192.0.2.9-192.0.2.8", "192.0.2.1-9", "192.0.2.1-", "::1-::2", "127.0.0.1-127.0.0.9",
  ])
  func `what is no range of IPv4 addresses is refused`(text: String) { #expect(AddressRange(text) == nil) }

  @Test func `two ranges overlap if they share an address`() throws {
    for first in 0..<24 {
      let range = try #require(AddressRange("192.0.2.\(first)-192.0.2.\(first + 3)"))
      let network = try #require(AddressRange("192.0.2.8/29"))
      let shared = (0..<32).map { "192.0.2.\($0)" }.filter { range.contains($0) && network.contains($0) }
      #expect(shared.count == (first...first + 3).count { (8...15).contains($0) })
      #expect(range.overlaps(network) == !shared.isEmpty)
    }
  }
}
