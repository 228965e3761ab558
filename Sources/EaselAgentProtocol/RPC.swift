import FoundationEssentials

/// The methods of the protocol. A request is answered with its reply type, or with an `RPCFailure`.
package enum AgentMethod: String, Codable, Sendable, Hashable, CaseIterable {
  /// `HelloRequest` -> `HelloReply`.
  case hello
  /// `RunRequest` -> `RunReport` immediately, then `progress` and one `finished` notification on the same connection.
  case run
  /// `KeyRequest` -> `RunReport` immediately, then notifications as for `run`.
  case attach
  /// `KeyRequest` -> `RunReport`.
  case report
  /// `QueryRequest` -> `RunReport` after the read-only plan has finished. It has no journal and runs in parallel with
  /// other plans.
  case query
  /// `Empty` -> `InventoryReply`.
  case inventory
  /// `Empty` -> `UsageReply`, after measuring for a moment.
  case usage
  /// `NetworkRequest` -> `[NetworkCheck]`.
  case network
  /// `LogsRequest` -> `LinesReply`: the log of a unit or of a static pod's container, or the end of a file below /var/log.
  case logs
  /// `Empty` -> `UnitsReply`: the units that Kubernetes needs, and the containers with logs below /var/log/pods.
  case units
  /// `TaskLogRequest` -> `LinesReply`.
  case taskLog
  /// `ContentHasRequest` -> `ContentHasReply`.
  case contentHas = "content.has"
  /// `ContentPruneRequest` -> `ContentPruneReply`.
  case contentPrune = "content.prune"
  /// `AdoptRequest` -> `AdoptReply`: changes the owner, or raises its epoch.
  case adopt
  /// `Empty` -> `Empty`: the runner exits when no plan is running, and systemd restarts it, possibly in a newer
  /// version.
  case shutdownAfterPlan
}

/// Notifications from the agent.
package enum AgentNotification: String, Codable, Sendable, Hashable {
  /// `ProgressNote`. May be dropped if the reader is slow; `taskLog` returns every line.
  case progress
  /// `RunReport`, sent once when a plan of this connection has finished.
  case finished
}

/// The id of a request: a number or a string, returned in the reply.
package enum RPCID: Codable, Sendable, Hashable {
  case number(Int64)
  case text(String)

  package init(from decoder: any Decoder) throws {
    let container = try decoder.singleValueContainer()
    if let number = try? container.decode(Int64.self) {
      self = .number(number)
    } else {
      self = .text(try container.decode(String.self))
    }
  }

  package func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    switch self {
    case .number(let value): try container.encode(value)
    case .text(let value): try container.encode(value)
    }
  }
}

/// Why a request failed.
package struct RPCFailure: Error, Codable, Sendable, Hashable {
  package struct Detail: Codable, Sendable, Hashable {
    /// A stable CamelCase word.
    package var code: String
    /// What the user can do next; may be empty.
    package var advice: String
  }

  /// The JSON-RPC error code: -32700 not JSON, -32600 not a request, -32601 unknown method, -32602 invalid parameters,
  /// -32000 refused or failed.
  package var code: Int
  package var message: String
  package var data: Detail?

  package init(code: Int = -32000, _ word: String, _ message: String, advice: String = "") {
    self.code = code
    self.message = message
    data = Detail(code: word, advice: advice)
  }

  /// The stable CamelCase code; `AgentError` if there is none.
  package var word: String { data?.code ?? "AgentError" }
}

/// The frame of a message, to identify its type.
package struct RPCHead: Decodable, Sendable {
  package var id: RPCID?
  package var method: String?
  package var error: RPCFailure?
}

/// Empty parameters or an empty result.
package struct Empty: Codable, Sendable, Hashable {
  package init() {}
}

/// Encodes and decodes messages as lines without the line feed.
package enum RPC {
  private struct Call<Parameters: Encodable>: Encodable {
    var jsonrpc = "2.0"
    var id: RPCID?
    var method: String
    var params: Parameters
  }
  private struct Answer<Value: Encodable>: Encodable {
    var jsonrpc = "2.0"
    var id: RPCID
    var result: Value
  }
  private struct Refusal: Encodable {
    var jsonrpc = "2.0"
    var id: RPCID?
    var error: RPCFailure

    func encode(to encoder: any Encoder) throws {
      var container = encoder.container(keyedBy: Key.self)
      try container.encode(jsonrpc, forKey: .jsonrpc)
      try container.encode(id, forKey: .id)
      try container.encode(error, forKey: .error)
    }
    private enum Key: String, CodingKey { case jsonrpc, id, error }
  }
  private struct Parameters<Value: Decodable>: Decodable { var params: Value }
  private struct Result<Value: Decodable>: Decodable { var result: Value }

  package static func request(_ id: Int64, _ method: AgentMethod, _ parameters: some Encodable) throws -> [UInt8] {
    try encode(Call(id: .number(id), method: method.rawValue, params: parameters))
  }

  package static func notification(_ method: String, _ parameters: some Encodable) throws -> [UInt8] {
    try encode(Call(id: nil, method: method, params: parameters))
  }

  package static func answer(_ id: RPCID, _ result: some Encodable) throws -> [UInt8] {
    try encode(Answer(id: id, result: result))
  }

  /// `id` is nil when the request's id could not be read.
  package static func failure(_ id: RPCID?, _ failure: RPCFailure) -> [UInt8] {
    (try? encode(Refusal(id: id, error: failure)))
      ?? Array(#"{"jsonrpc":"2.0","id":null,"error":{"code":-32603,"message":"the answer cannot be encoded"}}"#.utf8)
  }

  package static func head(_ line: [UInt8]) throws -> RPCHead {
    try JSONDecoder().decode(RPCHead.self, from: Data(line))
  }

  package static func parameters<T: Decodable>(_ type: T.Type, in line: [UInt8]) throws -> T {
    try JSONDecoder().decode(Parameters<T>.self, from: Data(line)).params
  }

  package static func result<T: Decodable>(_ type: T.Type, in line: [UInt8]) throws -> T {
    try JSONDecoder().decode(Result<T>.self, from: Data(line)).result
  }

  private static func encode(_ value: some Encodable) throws -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    return Array(try encoder.encode(value))
  }
}
