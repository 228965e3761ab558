import Testing

/// Code that the optimizer has miscompiled. This target is optimized in every build, with the settings that all targets share.
struct OptimizerTests {
  @inline(never) private static func words(_ index: Int) async throws -> [String] {
    try await Task.sleep(for: .zero)
    return ["\(index)"]
  }

  @Test func aTupleKeepsTheElementThatWasKnownBeforeASuspension() async {
    let indices = await withTaskGroup(of: (Int, [String]).self) { group in
      for index in 1...4 {
        group.addTask { do { return (index, try await Self.words(index)) } catch { return (index, []) } }
      }
      return await group.reduce(into: []) { $0.append($1.0) }
    }
    #expect(indices.sorted() == [1, 2, 3, 4])
  }
}
