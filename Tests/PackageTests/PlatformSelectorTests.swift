import Testing

@Suite struct PlatformSelectorTests {
  @Test func `only the selector compares the mode of a cluster`() {
    let pattern = #"([=!]= |case )\.(agent|appliance|controller)\b|spec\.infrastructure [=!]= nil"#
    let files = Checkout.output(of: "grep -rlE '\(pattern)' Sources").split(separator: "\n").sorted()
    #expect(
      files == [
        "Sources/EaselEngine/Platforms/Platforms.swift", "Sources/EaselModel/Objects/PlatformCapabilities.swift",
        // It checks that the field is present exactly where the capabilities call for it.
        "Sources/EaselModel/Validation/ClusterValidation+Mode.swift",
      ])
  }
}
