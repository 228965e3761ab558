package import EaselAgentProtocol
package import EaselAppliance
package import EaselClusterAPI
package import EaselFleet
package import EaselModel
package import EaselPlans
package import EaselSiteAPI
package import EaselTerminal

/// An effect of the console.
package typealias ConsoleEffect = EaselTerminal.Effect<ConsoleMessage>

/// A result of work outside the UI thread.
package enum ConsoleMessage: Sendable {
  /// The newest state of the site, and whether it will report its next change.
  case feed(SiteFeed, isTold: Bool)
  /// What can be said of a large site before it is read whole.
  case glance(SiteFeed)
  /// The site may have changed.
  case siteChanged
  /// Reading the site failed.
  case feedFailed(EaselError)
  /// The results of submitted changes, in order, with the equivalent command.
  case submitted(Result<[Submission], EaselError>, command: String, from: Int)
  /// A reply for a screen, addressed by its number on the stack.
  case reply(Reply, to: Int)
  /// In linear mode, one of the current screen's own tabs.
  case openTab(Int)
  /// A theme's file was written.
  case themeChanged(String)
  /// In linear mode, the selected row of a screen and the marked rows for the next action.
  case select(row: Int?, marks: Set<String>?, on: Int)
  /// A text for the message line.
  case note(String, isProblem: Bool)
}

/// A reply to work that a screen started.
package enum Reply: Sendable {
  case plans(Result<PlannedChanges, EaselError>)
  case log(Result<[String], EaselError>, from: Int)
  /// The lines of several tasks, by their names.
  case logs([String: Result<[String], EaselError>])
  case units(Result<[HostUnit], EaselError>)
  case usage(Result<HostUsage, EaselError>, host: String)
  case unitLog(Result<HostLogPage, EaselError>, unit: String)
  case hostKey(Result<String, EaselError>)
  case login(Result<[Host.Spec], EaselError>)
  /// All invitations, and the one that was just created.
  case invitations(Result<(issued: IssuedInvitation?, all: [Invitation]), EaselError>)
  case site(Result<String, EaselError>)
  /// The intent that adds a pending host.
  case acceptance(Result<Intent, EaselError>)
  /// A program started by the screen has exited.
  case ran(Int32)
  /// A file with definitions and its text.
  case definitions(Result<(text: String, reading: DefinitionReading), EaselError>)
  case profileFolder(Result<CreatedProfileFolder, EaselError>)
  case sticks(Result<[Stick], EaselError>)
  /// The names in a folder.
  case entries(Result<[String], EaselError>, of: String)
  case workloads(Result<Workloads, EaselError>)
  /// A cluster was polled on request; nil if that worked.
  case polled(EaselError?)
  case network(Result<[NetworkCheck], EaselError>)
  /// The completions of a path.
  case files([String], for: String)
  /// The Cluster API objects of a cluster.
  case objects(Result<[ManagedObject], EaselError>)
  /// What a field of an environment can be.
  case choices(Result<[Choices.Item], EaselError>, ChoicesQuestion)
  /// What an environment says of an account's credentials.
  case account(Result<AccountAnswer, EaselError>)
  /// The sentence with which a request has ended, and the command that does the same.
  case done(Result<String, EaselError>, command: String)
  /// What was looked up for the form of a command with this first argument.
  case knownValues(KnownValues, subject: String?)
  /// A command may have asked or ended.
  case commandProgressed
  /// A sentence that says where it is.
  case recoveryKeySaved(Result<String, EaselError>)
  /// The index of a content folder.
  case content(Result<SiteContent, EaselError>)
  case contentSettings(Result<ContentSettings, EaselError>)
  /// The exact version that would be downloaded, and how much it is.
  case download(Result<DownloadEstimate, EaselError>)
  /// The newest patches that are published.
  case published(Result<[KubernetesVersion], EaselError>)
  /// The verification result of a content file; nil if it is correct.
  case verified(ContentIndex.Item, EaselError?)
  /// Nil if nothing has changed.
  case fleet(Result<FleetFeed?, EaselError>)
  case report(String, ReportPage?)
  /// The submitted intent was refused; nothing has changed.
  case refused(EaselError)
  /// The remedy that the screen has opened is done, or was left.
  case returned
}

extension Result where Failure == EaselError {
  /// The result of work, with other errors wrapped in a description of the work.
  init(doing gerund: String, _ body: () throws -> Success) {
    do {
      self = .success(try body())
    } catch let error as EaselError {
      self = .failure(error)
    } catch {
      self = .failure(EaselError(.failed, .unexpected, "\(gerund): \(error)"))
    }
  }

}

extension ConsoleEnvironment {
  /// Runs blocking work on its own thread and waits without blocking one of Swift's.
  func onThread<T: Sendable>(_ body: @escaping @Sendable () -> T) async -> T {
    await withCheckedContinuation { continuation in
      blocking { continuation.resume(returning: body()) }
    }
  }
}
