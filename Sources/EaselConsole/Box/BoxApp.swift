internal import EaselAgentProtocol
package import EaselAppliance
package import EaselModel
package import EaselTerminal

/// The console on a box's screen and serial line: its installer, its status without a login, and its menu after one.
package struct BoxApp: Application {
  package enum Message: Sendable {
    case status(BoxStatus)
    case progress(String)
    case finished(BoxAction, Result<String, EaselError>)
    /// The site's console or the shell has ended.
    case returned(Int32)
  }

  /// What covers the status.
  enum Page {
    case menu(Menu)
    case form(BoxForm)
    case confirmation(Dialog, BoxAction)
    case busy(String)
    case recoveryKey(String)
    /// Lines to read, under a title.
    case report(String, [[Span]], PagerState)
  }

  /// Seconds without a key after which a login ends, in the site's console too.
  package static let idleSeconds = 900
  /// The exit status of a site's console that was idle.
  package static let idleStatus: Int32 = 75

  private let service: any BoxService
  /// The command that opens the console of the box's site, without the user's name.
  let siteConsole: [String]
  /// SSH has checked a key already; logging out ends the session.
  let isRemote: Bool
  private let blocking: @Sendable (@escaping @Sendable () -> Void) -> Void
  private let post: @Sendable (Message) -> Void
  var status: BoxStatus?
  var page: Page?
  /// Who has logged in.
  var userName: String?
  /// Whether the questions of the first boot are being asked, one after another.
  var isSettingUp = false
  var note: (text: String, isProblem: Bool)?
  /// The disks that could become data disks when their menu was opened.
  var freeDisks: [BoxStatus.Disk] = []
  /// The form to return to if its action fails.
  private var submitted: BoxForm?
  private var isPolling = false

  /// - Parameter remoteUser: whose key SSH has checked.
  package init(
    service: any BoxService, siteConsole: [String], remoteUser: String?,
    blocking: @escaping @Sendable (@escaping @Sendable () -> Void) -> Void, post: @escaping @Sendable (Message) -> Void
  ) {
    (self.service, self.siteConsole, self.blocking, self.post) = (service, siteConsole, blocking, post)
    (userName, isRemote) = (remoteUser, remoteUser != nil)
  }

  /// As it is now: nil when nobody has logged in, or the user has been removed since.
  var user: BoxUser? { status?.users.first { $0.name == userName } }

  package mutating func handle(_ event: EaselTerminal.Event<Message>) -> [Effect<Message>] {
    switch event {
    case .started: return poll() + [idleTimer]
    case .timer("poll"), .resumed: return poll()
    case .timer:
      if case .busy = page { return [idleTimer] }
      return logOut()
    case .key(let key): return handle(key) + [idleTimer]
    case .paste(let text):
      if case .form(var form) = page {
        _ = form.fields.paste(text)
        page = .form(form)
      }
      return []
    case .message(let message): return handle(message)
    case .mouse, .resized, .ending: return []
    }
  }

  private var idleTimer: Effect<Message> { .startTimer("idle", after: .seconds(Self.idleSeconds)) }

  private mutating func poll() -> [Effect<Message>] {
    guard !isPolling else { return [] }
    isPolling = true
    return [.begin { [service, blocking] done in blocking { done(.status(service.status())) } }]
  }

  mutating func logOut() -> [Effect<Message>] {
    (page, userName, isSettingUp, note) = (nil, nil, false, nil)
    return isRemote ? [.quit()] : []
  }

  private mutating func handle(_ key: Key) -> [Effect<Message>] {
    guard let status else { return [] }
    if case .busy = page { return [] }
    note = nil
    switch page {
    case nil:
      if key == .character("K"), status.offersKeyboard { page = .menu(Self.keyboardMenu(status)) }
      return key == .enter ? enter(status) : []
    case .menu(var menu):
      let outcome = menu.handle(key)
      page = outcome == .open ? .menu(menu) : nil
      if case .chosen(let action) = outcome { return choose(action, status) }
    case .form(var form):
      if key == .escape || key == .interrupt {
        (page, isSettingUp) = (nil, false)
      } else if form.fields.handle(key) == .submitted, let action = form.action() {
        submitted = form
        return perform(action)
      } else {
        page = .form(form)
      }
    case .confirmation(var dialog, let action):
      let outcome = dialog.handle(key)
      if outcome == .confirmed { return perform(action) }
      page = outcome == .open ? .confirmation(dialog, action) : nil
    case .recoveryKey:
      guard key == .enter || key == .escape else { break }
      page = isSettingUp ? .form(.network(status)) : nil
    case .report(let title, let lines, var pager):
      page = key != .enter && pager.handle(key) ? .report(title, lines, pager) : nil
    case .busy: break
    }
    return []
  }

  private mutating func enter(_ status: BoxStatus) -> [Effect<Message>] {
    if status.activity != nil {
      note = (tr("wait until it has finished"), false)
    } else if let disks = status.disks {
      page = .menu(Self.installerMenu(disks))
      return [
        .begin { [service, blocking] done in
          blocking {
            _ = try? service.perform(.stay, as: nil) { _ in }; done(nil)
          }
        }
      ]
    } else if !status.hasPassword {
      (page, isSettingUp) = (.form(.newPassword(status)), true)
    } else {
      page = user != nil ? .menu(menu(status)) : .form(.login(status))
    }
    return []
  }

  mutating func perform(_ action: BoxAction) -> [Effect<Message>] {
    page = .busy("")
    return [
      .begin { [service, blocking, post, userName] done in
        blocking {
          let result = Result(doing: tr("changing the box")) {
            try service.perform(action, as: userName) { post(.progress($0)) }
          }
          // The next page is made from the new state.
          post(.status(service.status()))
          done(.finished(action, result))
        }
      }
    ]
  }

  private mutating func handle(_ message: Message) -> [Effect<Message>] {
    switch message {
    case .status(let new):
      (status, isPolling) = (new, false)
      if userName != nil, user == nil { return logOut() + [.startTimer("poll", after: .seconds(5))] }
      return [.startTimer("poll", after: .seconds(new.activity == nil ? 5 : 2))]
    case .progress(let text): if case .busy = page { page = .busy(text) }
    case .returned(let code): return code == Self.idleStatus ? logOut() : [idleTimer]
    case .finished(let action, .failure(let error)):
      if case .logIn(let name, _) = action { submitted = status.map { .login($0, name: name) } }
      (page, submitted, note) = (submitted.map(Page.form), nil, (error.description, true))
    case .finished(let action, .success(let text)):
      (page, submitted) = (nil, nil)
      return status.map { proceed(after: action, text, $0) } ?? []
    }
    return []
  }

  private mutating func proceed(after action: BoxAction, _ text: String, _ status: BoxStatus) -> [Effect<Message>] {
    switch action {
    case .logIn(let name, _):
      userName = name
      page = .menu(menu(status))
    case .putUser(let user, _): page = .menu(Self.menu(of: user))
    case .removeUser: page = .menu(Self.userMenu(status))
    case .setPassword where isSettingUp:
      userName = userName ?? BoxUser.first.name
      if status.system?.encrypted == true { return perform(.showRecoveryKey) }
      page = .form(.network(status))
    case .setPassword: note = (tr("the password is changed"), false)
    case .showRecoveryKey: page = .recoveryKey(text)
    case .configure:
      if isSettingUp, status.role == .none { page = .menu(menu(status)) }
      isSettingUp = false
    case .startSite: return openSite()
    case .addSticks: note = (text + " " + tr("To update a cluster, open the site and press u on it."), false)
    case .joinFleet: return perform(.syncFleet)
    case .syncFleet:
      page = .report(
        tr("Fleet"), text.split(separator: "\n", omittingEmptySubsequences: false).map { [Span(String($0))] },
        PagerState(wraps: true))
    case .install, .bootInstalled, .reboot, .factoryReset: page = .busy(tr("rebooting"))
    case .powerOff: page = .busy(tr("shutting down"))
    case .findBackups: page = .form(.restore(text.split(separator: "\n").map(String.init)))
    case .restoreSite, .adoptCluster: page = .report(tr("Taken over"), [[Span(text)]], PagerState(wraps: true))
    case .checkNetwork:
      let checks = Result(doing: tr("reading the checks")) {
        try [NetworkCheck](json: Array(text.utf8))
      }
      page = .report(tr("Network"), NetworkPage.lines(checks, host: status.hostname), PagerState(wraps: true))
    case .findDisks:
      freeDisks = LocalBoxService.disks(in: text)
      page = .menu(dataDiskMenu(status))
    case .erase: page = status.disks.map { .menu(Self.installerMenu($0)) }
    case .useImageFile, .keepOwnFile: page = status.system?.hiddenFiles.map { .menu(Self.hiddenFileMenu($0)) }
    case .join, .followSite, .stay, .setKeyboard, .addDataDisk, .removeDataDisk: break
    }
    return []
  }

  func openSite() -> [Effect<Message>] {
    [.stopTimer("idle"), .runProgram(siteConsole + [userName ?? ""]) { .returned($0) }]
  }
}

extension BoxStatus {
  /// Until there is a password, the layout in which it is typed can be chosen without a login.
  var offersKeyboard: Bool { !hasPassword && activity == nil }
}
