import EaselHostPlan

/// The agent protocol: JSON-RPC 2.0 over any byte stream, with one message per line of up to 1 MiB. The site sends
/// requests; the agent replies and sends notifications about running plans.
package enum AgentProtocol {
  /// Exchanged in `hello`; both sides refuse another one. An addition is an `AgentCapability`, not a new version.
  package static let version = 1
  /// Easel's version, for both programs. Raise it after each release.
  package static let release = String(marked.description.dropFirst(markLength))
  /// As what(1) finds it in a program. The tests of upgrades change it there.
  private static let marked: StaticString = "@(#)Easel release 1.0.0"
  private static let markLength = 18
  /// The maximum length of a line in bytes, including the line feed. A longer one closes the connection with
  /// `LineTooLong`.
  package static let maximumLine = 1 << 20
  /// What `easel-agent api` prints before the API server's bytes. A login shell may print before it.
  package static let apiGreeting = "easel-agent: connected to the API server\n"
}

/// The sender of a request that changes the host. The agent refuses epochs below the highest one it has accepted.
package struct Fence: Codable, Sendable, Hashable {
  package var site: String
  package var epoch: Int64

  package init(site: String, epoch: Int64) { (self.site, self.epoch) = (site, epoch) }
}

package struct HelloRequest: Codable, Sendable, Hashable {
  package var protocolVersion: Int
  package var build: String

  package init(protocolVersion: Int, build: String) { (self.protocolVersion, self.build) = (protocolVersion, build) }
}

package struct HelloReply: Codable, Sendable, Hashable {
  package var protocolVersion: Int
  package var build: String
  package var architecture: String
  package var bootID: String
  package var hostname: String
  /// The highest fence that the agent has accepted.
  package var fence: Fence?
  /// The owner and since when; nil from older agents.
  package var owner: OwnerNote?
  /// The key of the running plan.
  package var running: String?
  /// The agent's clock, milliseconds since 1970.
  package var clockMilliseconds: Int64
  /// The names of its `AgentCapability` values, possibly of newer ones too; nil from agents of Easel 0.1.
  package var capabilities: [String]?

  package init(
    protocolVersion: Int, build: String, architecture: String, bootID: String, hostname: String, fence: Fence?,
    owner: OwnerNote? = nil, running: String?, clockMilliseconds: Int64, capabilities: [String]? = nil
  ) {
    self.protocolVersion = protocolVersion
    self.build = build
    self.architecture = architecture
    self.bootID = bootID
    self.hostname = hostname
    self.fence = fence
    self.owner = owner
    self.running = running
    self.clockMilliseconds = clockMilliseconds
    self.capabilities = capabilities
  }
}

/// Runs a plan with a key. For a known key the agent returns the recorded result or attaches to the running plan. It
/// refuses a known key with another digest, and a second plan while one is running.
package struct RunRequest: Codable, Sendable, Hashable {
  package var key: String
  package var digest: String
  package var fence: Fence
  package var plan: HostPlan
  /// Secret values by name, in base64. They are kept only in memory.
  package var secrets: [String: String]

  package init(key: String, digest: String, fence: Fence, plan: HostPlan, secrets: [String: String] = [:]) {
    (self.key, self.digest, self.fence, self.plan, self.secrets) = (key, digest, fence, plan, secrets)
  }
}

/// The progress or result of a plan.
package struct RunReport: Codable, Sendable, Hashable {
  package enum State: String, Codable, Sendable, Hashable {
    case running, succeeded, failed
    /// The key is unknown.
    case neverSeen
    /// The agent restarted and waits for the secrets of the plan: send the same request again.
    case needsSecrets
  }

  package var key: String
  package var state: State
  /// The number of the current or last step, from 1.
  package var step: Int
  package var stepCount: Int
  package var stepTitle: String
  package var line: String
  /// The number of log lines so far.
  package var logLines: Int
  package var failure: RunFailure?
  /// Captured outputs by name.
  package var outputs: [String: String]
  /// Captured secret outputs by name, in base64; sent only to the requester, never written to the journal.
  package var secretOutputs: [String: String]

  package init(
    key: String, state: State, step: Int = 0, stepCount: Int = 0, stepTitle: String = "", line: String = "",
    logLines: Int = 0, failure: RunFailure? = nil, outputs: [String: String] = [:],
    secretOutputs: [String: String] = [:]
  ) {
    self.key = key
    self.state = state
    self.step = step
    self.stepCount = stepCount
    self.stepTitle = stepTitle
    self.line = line
    self.logLines = logLines
    self.failure = failure
    self.outputs = outputs
    self.secretOutputs = secretOutputs
  }
}

package struct RunFailure: Codable, Sendable, Hashable {
  /// A stable CamelCase word: `CommandFailed`, `TimedOut`, `DiskFull`, `ContentMissing`, or the code of a `require` step.
  package var code: String
  package var message: String
  package var retryable: Bool

  package init(code: String, message: String, retryable: Bool) {
    (self.code, self.message, self.retryable) = (code, message, retryable)
  }
}
