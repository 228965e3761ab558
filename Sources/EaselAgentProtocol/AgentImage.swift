/// This program as the image of the agent in clusters.
package enum AgentImage {
  /// A name of its own for each build, so that a cluster never runs another one under the same name.
  package static func name(withHelm: Bool) -> String {
    "easel.dev/easel:\(Build.current.version)-\(Build.current.digest)" + (withHelm ? "-helm" : "")
  }
}
