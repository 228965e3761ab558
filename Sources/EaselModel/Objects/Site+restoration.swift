extension Site {
  private static let restoredKey = "easel.dev/restored-from"

  /// The time of the backup that the site was restored from, until the user confirms a change. Until then the engine
  /// only observes the hosts, because the original site may still run.
  package var restoredFrom: Timestamp? {
    get { metadata.annotations[Self.restoredKey].flatMap { Timestamp($0) } }
    set { metadata.annotations[Self.restoredKey] = newValue?.description }
  }

  /// When its store last returned to an earlier state. It stays set, so that a fleet can tell that from a second copy of the site.
  package var restoredAt: Timestamp? {
    get { metadata.annotations["easel.dev/restored-at"].flatMap { Timestamp($0) } }
    set { metadata.annotations["easel.dev/restored-at"] = newValue?.description }
  }

  /// What the first change of a restored site also causes.
  package var takeOver: String? {
    restoredFrom.map {
      "this site was restored from a backup of \($0): from now on its hosts accept changes from it and refuse the original"
    }
  }
}
