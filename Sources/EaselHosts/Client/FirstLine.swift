import EaselAgentProtocol

/// Finds the first line of each of the agent's subcommands at the end of a line, for `LoginOutputFilter`.
enum FirstLine {
  /// `serve`: the reply to `hello`, or an error. The agent sorts its keys.
  static func message(in line: ArraySlice<UInt8>) -> Int? {
    guard line.last == UInt8(ascii: "}") else { return nil }
    let starts = [#"{"id":"#, #"{"error":"#, #"{"jsonrpc":"#].flatMap { line.ranges(of: $0.utf8).suffix(4) }
    return starts.map(\.lowerBound).sorted().first { start in
      line[start...].contains(#""jsonrpc":"2.0""#.utf8) && (try? RPC.head(Array(line[start...]))) != nil
    }
  }

  /// `receive`: `offset BYTES`.
  ///
  /// - Parameter isPlausible: decides where other text precedes it, as in `clock offset 3`.
  static func offset(in line: ArraySlice<UInt8>, isPlausible: (Int64) -> Bool) -> Int? {
    guard line.count > 7, let word = line.ranges(of: "offset ".utf8).last,
      let offset = Int64(String(decoding: line[word.upperBound...], as: UTF8.self)), offset >= 0,
      word.lowerBound == line.startIndex || isPlausible(offset)
    else { return nil }
    return word.lowerBound
  }

  /// `send`: `file SIZE SHA256`.
  static func file(in line: ArraySlice<UInt8>) -> Int? {
    guard line.count > 64, let word = line.ranges(of: "file ".utf8).last else { return nil }
    let words = String(decoding: line[word.upperBound...], as: UTF8.self).split(separator: " ")
    guard words.count == 2, Int64(words[0]) != nil, words[1].count == 64, words[1].allSatisfy(\.isHexDigit) else {
      return nil
    }
    return word.lowerBound
  }
}
