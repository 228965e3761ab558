extension KubeClient {
  /// The custom resource definition of a kind.
  ///
  /// - Throws: `NotFound` for a kind that is built in, or served by another API server.
  package func definition(of kind: KubeKind) async throws -> KubeObject {
    let plural = try await resource(kind).name
    return try await get(.customResourceDefinition, "\(plural).\(kind.apiVersion.prefix { $0 != "/" })")
  }
}
