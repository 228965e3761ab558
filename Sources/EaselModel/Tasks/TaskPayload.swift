/// The stored form of a task's context and input: one object, `spec.context`, with the fields of both.
struct TaskPayload: Sendable, Hashable {
  var context: TaskContext?
  var input: TaskValue
}

extension TaskPayload: Codable {
  private struct Key: CodingKey {
    let stringValue: String
    var intValue: Int? { nil }

    init(_ key: TaskContext.CodingKeys) { stringValue = key.rawValue }
    init(stringValue: String) { self.stringValue = stringValue }
    init?(intValue: Int) { nil }
  }

  init(from decoder: any Decoder) throws {
    let container = try decoder.container(keyedBy: Key.self)
    let hasContext = try container.decodeIfPresent(String.self, forKey: Key(.distribution))?.isEmpty == false
    var fields: [String: JSON] = [:]
    for key in container.allKeys where !hasContext || TaskContext.CodingKeys(rawValue: key.stringValue) == nil {
      fields[key.stringValue] = try container.decode(JSON.self, forKey: key)
    }
    self.init(context: hasContext ? try TaskContext(from: decoder) : nil, input: TaskValue(JSON.object(fields)))
  }

  func encode(to encoder: any Encoder) throws {
    var container = encoder.container(keyedBy: Key.self)
    if let context {
      try container.encode(context.clusterName, forKey: Key(.clusterName))
      try container.encode(context.clusterUID, forKey: Key(.clusterUID))
      try container.encode(context.distribution, forKey: Key(.distribution))
      try container.encode(context.version, forKey: Key(.version))
      try container.encode(context.endpoint, forKey: Key(.endpoint))
      try container.encode(context.clusterPodCIDR, forKey: Key(.clusterPodCIDR))
      try container.encodeIfPresent(context.networkLayer, forKey: Key(.networkLayer))
      try container.encode(context.serviceCIDR, forKey: Key(.serviceCIDR))
      try container.encode(context.member, forKey: Key(.member))
      try container.encode(context.others, forKey: Key(.others))
      try container.encode(context.endpointAddress, forKey: Key(.endpointAddress))
      try container.encodeIfPresent(context.settings, forKey: Key(.settings))
      try container.encodeIfPresent(context.keepsEdits, forKey: Key(.keepsEdits))
      try container.encodeIfPresent(context.isAutomatic, forKey: Key(.isAutomatic))
      try container.encodeIfPresent(context.origin, forKey: Key(.origin))
      try container.encodeIfPresent(context.isWatched, forKey: Key(.isWatched))
    }
    for (name, value) in try input.fields().sorted(by: { $0.key < $1.key }) {
      try container.encode(value, forKey: Key(stringValue: name))
    }
  }
}
