import EaselModel

extension SiteReport {
  /// Takes each field that this release understands. A later release may have sent values that it does not know, such as another state
  /// of an order; `unread` names those.
  init?(reading json: JSON) {
    guard let fleet = json.fleet.string, let site = json.site.string, let key = json.key.string,
      let at = json.at.string.flatMap({ Timestamp($0) }), json.serial.int != nil,
      var known = try? JSON(encoding: SiteReport(fleet: fleet, site: site, key: key, at: at))
    else { return nil }
    var unread = json.format == 1 ? [] : ["format"]
    func take(_ value: JSON, at path: [String]) {
      var trial = known
      trial[path: path] = value
      if (try? trial.decoded(as: SiteReport.self)) != nil { return known = trial }
      if let fields = value.object, known[path: path].object != nil {
        for (name, field) in fields { take(field, at: path + [name]) }
        return
      }
      unread.append(path.joined(separator: "."))
      for element in (value.array ?? []).prefix(100) {
        trial[path: path] = .array((known[path: path].array ?? []) + [element])
        if (try? trial.decoded(as: SiteReport.self)) != nil { known = trial }
      }
    }
    for (name, value) in (json.object ?? [:]).prefix(100) { take(value, at: [name]) }
    guard var report = try? known.decoded(as: SiteReport.self) else { return nil }
    report.unread = unread.sorted()
    self = report
  }
}
