import EaselConsole
import CSys
import EaselModel
import Glibc
import Synchronization

/// The standard streams of the command line.
enum Terminal {
  /// Set while the console runs a command: it takes the place of the standard streams.
  static let session = Mutex<CommandSession?>(nil)
  static var embedded: CommandSession? { session.withLock { $0 } }

  static var inputIsTerminal: Bool { isatty(0) == 1 }
  static var outputIsTerminal: Bool { embedded == nil && isatty(1) == 1 }
  static var errorIsTerminal: Bool { isatty(2) == 1 }
  static var canAsk: Bool { embedded != nil || isatty(0) == 1 && isatty(2) == 1 }

  static func requireWritable() throws {
    guard embedded?.isReadOnly == true else { return }
    throw EaselError(.refused, .readOnly, "this console is read-only", advice: "start it without --read-only")
  }

  /// Columns of the terminal on standard output; 80 when there is none.
  static var width: Int {
    var size = winsize()
    return ioctl(1, UInt(TIOCGWINSZ), &size) == 0 && size.ws_col > 0 ? Int(size.ws_col) : 80
  }

  static func out(_ text: String) { write(text + "\n", to: 1) }
  static func err(_ text: String) { write(text + "\n", to: 2) }

  /// The console shows a table as a list of its own.
  static func out(table: Table) {
    let text = table.text()
    embedded?.noteTable(headings: table.headings, rows: table.rows, text: text)
    out(text)
  }

  /// Asks a question on the terminal and reads one line; nil at the end of input.
  static func ask(_ question: String) -> String? {
    if let embedded { return embedded.ask(prompt: question, isSecret: false) }
    write(question, to: 2)
    return readLine(strippingNewline: true)
  }

  /// Reads a line that is not shown while it is typed.
  static func askSecret(_ question: String) -> String? {
    if let embedded { return embedded.ask(prompt: question, isSecret: true) }
    guard inputIsTerminal else { return nil }
    // Ctrl-C must not leave a terminal that shows nothing.
    let before = signal(SIGINT) { _ in
      Terminal.hideTyping(false)
      signal(SIGINT, SIG_DFL)
      raise(SIGINT)
    }
    hideTyping(true)
    defer {
      hideTyping(false)
      signal(SIGINT, before)
    }
    return ask(question)
  }

  static func hideTyping(_ isHidden: Bool) {
    var settings = termios()
    guard tcgetattr(0, &settings) == 0 else { return }
    if isHidden { settings.c_lflag &= ~tcflag_t(ECHO) } else { settings.c_lflag |= tcflag_t(ECHO) }
    tcsetattr(0, TCSAFLUSH, &settings)
    if !isHidden { write("\n", to: 2) }
  }

  /// Clears the current line on a terminal.
  static func clearLine(_ descriptor: Int32) { if embedded == nil { send("\r\u{1B}[K", to: descriptor) } }

  /// Writes the whole text, with control characters escaped: it can come from files and hosts, and a pipe often ends on a terminal.
  static func write(_ text: String, to descriptor: Int32) {
    if let embedded, descriptor > 0 { return embedded.write(text, isOutput: descriptor == 1) }
    send(text.escapingControls, to: descriptor)
  }

  /// Writes for the console's linear mode, also while it runs a command.
  static func writeForConsole(_ text: String) { send(text.escapingControls, to: 1) }

  /// Prints a file that another program wrote. Unless a terminal shows it, no byte changes.
  static func outFile(_ text: String) { embedded != nil || outputIsTerminal ? write(text, to: 1) : send(text, to: 1) }

  /// The first error of standard output; 0 for none. The command's status tells of it.
  static let outputError = Atomic<Int32>(0)

  private static func send(_ text: String, to descriptor: Int32) {
    let bytes = Array(text.utf8)
    var offset = 0
    while offset < bytes.count {
      let count = bytes[offset...].withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
      if count < 0 && errno == EINTR { continue }
      if count <= 0 {
        if descriptor == 1 { outputError.store(count < 0 ? errno : EIO, ordering: .relaxed) }
        return
      }
      offset += count
    }
  }
}

/// Handles Ctrl-C: a wait ends cleanly and reports that the operation continues.
enum Interrupts {
  private static let seen = Atomic<Bool>(false)

  static func catchThem() {
    guard Terminal.embedded == nil else { return }
    signal(SIGINT) { _ in Interrupts.seen.store(true, ordering: .relaxed) }
  }

  static var isCaught: Bool { Terminal.embedded?.isCancelled ?? seen.load(ordering: .relaxed) }

  /// Also when nobody reads the output any more.
  static var pending: Bool {
    if isCaught { return true }
    var output = pollfd(fd: 1, events: 0, revents: 0)
    return poll(&output, 1, 0) > 0 && output.revents & Int16(POLLERR) != 0
  }
}

/// Sleeps for some milliseconds, or until a signal comes.
func pause(milliseconds: Int) { poll(nil, 0, Int32(milliseconds)) }
