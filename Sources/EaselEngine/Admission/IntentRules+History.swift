internal import EaselModel

extension IntentRules {
  func setHistory(_ operations: Int?, _ days: Int?) throws -> Admitted {
    var site = site.site
    let known = site.spec.history
    let history = Site.History(operations: operations ?? known.operations, days: days ?? known.days)
    let reference = ObjectReference(site)
    guard history.operations >= 0, history.days >= 0 else {
      throw EaselError(
        .usage, .negativeNumber, "the number of operations and days must not be negative", field: "spec.history")
    }
    let words = "at most \(count(history.operations, "ended operation")), for \(count(history.days, "day"))"
    if site.spec.history == history {
      return nothing(reference, "site-history", "the site already keeps \(words)")
    }
    site.spec.history = history
    site.metadata.generation += 1
    var admitted = nothing(reference, "site-history", "the site keeps \(words) from now on")
    admitted.writes = [Record(site)]
    return admitted
  }
}
