import EaselModel
import EaselSiteAPI
import Glibc
import Synchronization

/// Says who sends a request. It is asked for each, so that a role can be taken away.
package typealias UserLookup = @Sendable () throws -> SiteUser

/// What the command line needs from the program that contains it.
package protocol Backend: Sendable {
  /// - Parameter user: nil for the user who runs this process.
  func connect(state: String?, options: SessionOptions, as user: UserLookup?) throws -> SiteConnection
  /// Serves a site on the standard streams until they end.
  func serve(state: String?, as user: UserLookup?) throws
  /// Replaces this process with the site's own release of Easel, if it has a newer one.
  func handOver(state: String?, say: (String) -> Void) throws
  /// A handler in this process, for requests that need no site.
  func localClient() -> any SiteClient
  /// Runs the engine in this process until it is terminated, or idle. A pace of nil is as fast as possible.
  func runEngine(state: String?, untilIdle: Bool, verbose: Bool, pace: Double?) throws
}

package struct SiteConnection: Sendable {
  let client: any SiteClient
  /// Nil unless this process may open it.
  let stateDirectory: String?
  let hasSite: Bool

  package init(_ client: any SiteClient, stateDirectory: String?, hasSite: Bool) {
    (self.client, self.stateDirectory, self.hasSite) = (client, stateDirectory, hasSite)
  }

  package init(_ site: RemoteSite) { self.init(site, stateDirectory: nil, hasSite: site.hasSite) }
}

/// Runs a command, and returns its exit status.
package func runCommand(_ words: [String], backend: any Backend) -> Int32 {
  var (status, program) = (Int32(0), "easel")
  do {
    // Before the words are parsed, as that release may know more of them.
    if !words.contains(where: { ["--site", "--fleet"].contains($0.prefix { $0 != "=" }) }) {
      try backend.handOver(state: stateOption(in: words), say: Terminal.err)
    }
    var invocation = try ArgumentParser(root: rootCommand).parse(words)
    if invocation.has("state"), invocation.has("site") {
      throw invocation.usage("--site takes no --state: append the directory to the address")
    }
    if invocation.has("fleet"), invocation.has("state") || invocation.has("site") {
      throw invocation.usage("--fleet is for headquarters, and takes neither --state nor --site")
    }
    invocation.site = SiteSession(
      backend, state: invocation.value("state"), url: invocation.value("site"), fleet: invocation.value("fleet"))
    program = invocation.site.program
    if invocation.has("help") {
      Terminal.out(helpText(invocation.command, path: invocation.path))
    } else {
      try invocation.run()
    }
  } catch let end as Ending {
    status = end.status
  } catch {
    status = report(error, program: program, asJSON: asksForJSON(words))
  }
  let failure = Terminal.outputError.load(ordering: .relaxed)
  guard failure != 0, failure != EPIPE else { return status }
  Terminal.err("error: writing standard output: \(String(cString: strerror(failure)))")
  return max(status, 1)
}

private func stateOption(in words: [String]) -> String? {
  guard let index = words.lastIndex(where: { $0 == "--state" || $0.hasPrefix("--state=") }) else { return nil }
  return words[index] == "--state" ? words.dropFirst(index + 1).first : String(words[index].dropFirst("--state=".count))
}

/// Whether errors are printed as JSON, even if the command line cannot be parsed.
private func asksForJSON(_ words: [String]) -> Bool {
  for (index, word) in words.enumerated() {
    if ["-ojson", "-o=json", "--output=json"].contains(word) { return true }
    if word == "-o" || word == "--output", index + 1 < words.count, words[index + 1] == "json" { return true }
  }
  return false
}

/// The exit status of a command that has already printed everything.
struct Ending: Error { var status: Int32 }
