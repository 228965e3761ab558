/// Options for opening the terminal.
package struct TerminalOptions: Sendable {
  /// The environment for TERM, NO_COLOR, TMUX and SSH_TTY.
  package var environment: [String: String]
  /// Nil chooses a suitable one.
  package var theme: Theme?
  /// No colours, as `NO_COLOR` does.
  package var noColour = false
  /// ASCII only, regardless of the locale.
  package var asciiOnly = false
  /// False where no shell could continue the program after Ctrl-Z.
  package var canSuspend = true
  /// Nil means on, but off over SSH, because it disables the terminal's own selection.
  package var mouse: Bool?
  /// Directories with compiled terminal descriptions that are tried after the system's.
  package var terminfoDirectories: [String] = []
  /// The file for standard error while the screen is open; nil does not redirect it.
  package var log: String?
  /// How long a single ESC byte waits for the rest of a sequence.
  package var escapeDelay: Duration = .milliseconds(25)
  /// The minimum time between repaints for new data.
  package var dataFrame: Duration = .milliseconds(100)

  /// Called with the terminal's capabilities once it is open.
  package var onOpen: (@Sendable (TerminalFacts) -> Void)?

  package init(environment: [String: String]) { self.environment = environment }

  /// Whether the program was reached over SSH.
  package var isRemote: Bool { environment["SSH_TTY"] != nil || environment["SSH_CONNECTION"] != nil }
  /// The terminal that TERM names; empty when it is not set.
  package var term: String { environment["TERM"] ?? "" }
  /// Whether colours are switched off, by option or by `NO_COLOR`.
  package var isColourless: Bool { noColour || !(environment["NO_COLOR"] ?? "").isEmpty }
}

/// The capabilities of the terminal, for `about` and for benchmarks.
package struct TerminalFacts: Sendable {
  /// The value of TERM.
  package var wanted: String
  /// The terminal description in use; differs from TERM if that is not installed.
  package var term: String
  /// The character set of the locale in use.
  package var codeset: String
  /// The characters that it supports.
  package var glyphs: GlyphSet
  /// The number of colours.
  package var tier: ColourTier
  /// The unsupported colour pairs.
  package var refusedPairs = 0
}

/// Why a screen could not be opened.
package enum TerminalError: Error, CustomStringConvertible {
  case notATerminal
  case noDescription(String)

  package var description: String {
    switch self {
    case .notATerminal:
      "Opening the screen: standard input or output is not a terminal; use --plain, or a command such as `easel get clusters`."
    case .noDescription(let term):
      "Opening the screen: no terminal description for `\(CellText.sanitised(term))` nor any that resembles it is "
        + "installed; install ncurses-base, set TERM, or use --plain."
    }
  }
}

/// The terminal family of a name.
enum TerminalFamily {
  /// The terminal descriptions to try, in order.
  static func ladder(_ term: String) -> [String] {
    var ladder = term.isEmpty ? [] : [term]
    let modern = [
      "xterm", "kitty", "ghostty", "alacritty", "foot", "wezterm", "rio", "contour", "konsole", "vte", "st-",
    ]
    if term.hasPrefix("tmux") || term.hasPrefix("screen") {
      ladder += ["tmux-256color", "screen-256color", "screen"]
    } else if modern.contains(where: term.contains) || term.hasSuffix("-256color") || term == "st" {
      ladder += ["xterm-256color", "xterm"]
    } else if term.hasPrefix("linux") {
      ladder += ["linux"]
    } else if term.hasPrefix("vt") {
      ladder += ["vt220", "vt100"]
    }
    // Supported by nearly all terminals since 1978.
    ladder += ["ansi", "vt100", "linux"]
    var seen: Set<String> = []
    return ladder.filter { seen.insert($0).inserted }
  }

  /// Whether it supports bracketed paste and SGR mouse reports.
  static func hasModes(_ term: String) -> Bool {
    !["linux", "vt", "ansi", "dumb", "cons", "sun", "hurd", "mach"].contains(where: term.hasPrefix)
  }
}
