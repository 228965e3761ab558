import EaselConsole
import EaselFleet

/// The console draws these pages itself.
extension Terminal {
  static func print(_ page: PlanPage) {
    if let embedded { embedded.write(page) } else { page.textLines.forEach(out) }
  }

  static func print(_ page: ReportPage) {
    if let embedded { embedded.write(page) } else { out(page.text) }
  }
}
