// The entry point of the tests. Without this file, SwiftPM would generate one from an index of all code, which takes long to write.
import Testing

// With an entry point, `swift test` expects XCTest, and applies a filter only to that library's list of tests.
if CommandLine.arguments.contains("--dump-tests-json") {
  fatalError("to choose tests, run `make check FILTER=REGEX`, or add --enable-swift-testing --disable-xctest")
}
await Testing.__swiftPMEntryPoint() as Never
