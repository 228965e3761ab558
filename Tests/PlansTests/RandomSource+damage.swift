import EaselSimulation

extension RandomSource {
  /// Replaces, removes or repeats up to three bytes.
  mutating func damage(_ original: [UInt8]) -> [UInt8] {
    var bytes = original
    for _ in 0..<below(4) where !bytes.isEmpty {
      let index = below(bytes.count)
      bytes.replaceSubrange(index...index, with: [[], [bytes[index], bytes[index]], [UInt8(below(256))]][below(3)])
    }
    return bytes
  }
}
