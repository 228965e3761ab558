internal import EaselModel

package struct NoResult: TaskData {
  package init() {}
}

/// Of tasks that cordon or uncordon a node.
package struct CordonResult: TaskData {
  /// Nil where the node has no mark of who cordoned it.
  package var cordonedByEasel: Quoted<Bool>?

  package init(cordonedByEasel: Quoted<Bool>?) { self.cordonedByEasel = cordonedByEasel }
}

/// A number or a flag that is stored as a string, as all fields of `status.outcome.facts` are.
package struct Quoted<Value: LosslessStringConvertible & Sendable>: TaskData {
  package let value: Value

  package init(_ value: Value) { self.value = value }

  package init(from decoder: any Decoder) throws {
    let container = try decoder.singleValueContainer()
    guard let value = Value(try container.decode(String.self)) else {
      throw DecodingError.dataCorruptedError(in: container, debugDescription: "not a quoted \(Value.self)")
    }
    self.value = value
  }

  package func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    try container.encode(value.description)
  }
}
