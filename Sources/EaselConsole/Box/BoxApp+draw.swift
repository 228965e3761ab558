internal import EaselAppliance
internal import EaselEngine
internal import EaselModel
package import EaselTerminal

extension BoxApp {
  package mutating func draw(on canvas: Canvas) {
    guard let status else {
      canvas.text(tr("Starting ..."), x: 1, .muted)
      return
    }
    let name = status.disks == nil ? status.hostname : tr("installer")
    canvas.statusLine(
      left: [Span(" Easel  ", .title), Span(name)],
      right: [
        Span(user.map { "\($0.name) (\($0.role.title))  " } ?? ""), Span(BoxForm.clock(status.now) + " UTC ", .muted),
      ])
    let notes = CellText.wrap(note?.text ?? "", width: max(1, canvas.width - 2)).prefix(note == nil ? 0 : 4)
    let body = canvas.part(Rect(x: 1, y: 2, width: canvas.width - 2, height: canvas.height - 3 - notes.count))
    for (index, line) in notes.enumerated() {
      canvas.text(line, x: 1, y: canvas.height - 1 - notes.count + index, note?.isProblem == true ? .critical : .info)
    }
    var hints = [KeyHint(key: "Enter", text: tr("choose")), KeyHint(key: "Esc", text: tr("back"))]
    switch page {
    case nil:
      drawStatus(status, on: body)
      hints = status.activity == nil ? [KeyHint(key: "Enter", text: enterHint(status))] : []
      if status.offersKeyboard { hints.append(KeyHint(key: "K", text: tr("keyboard: \(status.keyboard)"))) }
    case .menu(var menu):
      menu.draw(on: body)
      page = .menu(menu)
    case .confirmation(var dialog, let action):
      dialog.draw(on: body)
      page = .confirmation(dialog, action)
    case .form(var form):
      body.text(form.title, .heading)
      form.fields.draw(on: body.part(Rect(y: 2, width: body.width, height: body.height - 2)))
      page = .form(form)
      hints[0] = KeyHint(
        key: "Enter", text: form.fields.focus == form.fields.fields.count - 1 ? tr("continue") : tr("next field"))
    case .busy(let text):
      body.paragraph((text.isEmpty ? tr("working") : text) + " ...", .info)
      hints = []
    case .report(let title, let lines, var pager):
      body.text(title, .heading)
      Pager(lines).draw(&pager, on: body.part(Rect(y: 2, width: body.width, height: body.height - 2)))
      (page, hints) = (.report(title, lines, pager), [KeyHint(key: "Enter", text: tr("continue"))])
    case .recoveryKey(let key):
      body.text(tr("Recovery key"), .heading)
      body.paragraph(key, y: 2, .accent)
      body.paragraph(
        tr(
          """
          Write it down, and keep it away from the box. The TPM unlocks the data at each boot. \
          After a change of the firmware, of Secure Boot or of the mainboard, the box asks for this key once.
          """), y: 5)
      hints = [KeyHint(key: "Enter", text: tr("continue"))]
    }
    canvas.part(Rect(x: 1, y: canvas.height - 1, width: canvas.width - 1, height: 1)).hints(hints)
  }

  private func enterHint(_ status: BoxStatus) -> String {
    if status.disks != nil { return tr("choose a disk") }
    return !status.hasPassword ? tr("set up this box") : user != nil ? tr("menu") : tr("log in")
  }

  private func drawStatus(_ status: BoxStatus, on canvas: Canvas) {
    var y = 0
    func fact(_ label: String, _ text: String, _ style: Style = .plain) {
      canvas.text(label, y: y, .muted)
      for line in CellText.wrap(text, width: max(1, canvas.width - 14)).prefix(4) {
        canvas.text(line, x: 14, y: y, style)
        y += 1
      }
    }
    if let system = status.system {
      fact(tr("System"), tr("\(system.image.description), Kubernetes \(system.kubernetesVersion.description)"))
      if !system.blessed { fact("", tr("on trial: the box falls back unless its node becomes Ready"), .warning) }
      if let reason = status.fallbackReason, let version = system.failedVersions.last {
        fact("", tr("fell back from version \(version): \(reason)"), .warning)
      }
      fact(
        tr("Secure Boot"), system.secureBoot ? tr("on") : tr("off: the firmware does not verify the system"),
        system.secureBoot ? .ok : .warning)
      switch status.recovery {
      case nil:
        fact(
          tr("Data"), system.encrypted ? tr("encrypted to the TPM") : tr("not encrypted: no TPM 2.0 was found"),
          system.encrypted ? .ok : .warning)
      case .sealed:
        fact(tr("Data"), tr("this boot needed the recovery key; the data is encrypted to the TPM again"), .warning)
      case .unsealed:
        fact(
          tr("Data"),
          tr("this boot needed the recovery key, and the next may too: turn the TPM on in the firmware, or clear it"),
          .critical)
      }
    }
    for disk in status.dataDisks.filter({ !$0.isMounted }).prefix(3) {
      fact(tr("Missing disk"), tr("\(disk.summary): connect it, and reboot"), .critical)
    }
    if case let mounts = status.dataDisks.filter(\.isMounted).map(\.mount), !mounts.isEmpty {
      fact(tr("Data disks"), mounts.joined(separator: ", "))
    }
    if let files = status.system?.hiddenFiles {
      let names = files.prefix(3).joined(separator: ", ") + (files.count > 3 ? ", ..." : "")
      fact(tr("Files"), tr("changed on this box, and hiding newer ones of the image: \(names)"), .warning)
    }
    if status.isClockUnset {
      fact(
        tr("Clock"), tr("not set: certificates need the right time. Set it, or a time server, with the network"),
        .warning)
    }
    if let disks = status.disks {
      if disks.isEmpty { fact(tr("Disks"), tr("none found: connect one, or set its controller to AHCI"), .critical) }
      for (index, disk) in disks.prefix(8).enumerated() { fact(index == 0 ? tr("Disks") : "", disk.summary()) }
      if disks.contains(where: { $0.contents == .installed }) {
        y += 1
        fact("", tr("Easel is already installed, and starts unless you press Enter. You can remove the stick."), .info)
      }
    } else {
      let addresses = status.addresses.joined(separator: ", ")
      fact(
        tr("Address"), addresses.isEmpty ? tr("none: check the cable, or set one") : addresses,
        addresses.isEmpty ? .warning : .plain)
      if let lost = status.lostAddress {
        fact(
          "", tr("its site knows it as \(lost): set that address again, or follow the site's diagnosis"),
          .critical)
      } else if status.leasedSettings != nil, status.role != .none {
        fact("", tr("leased, and must not change: reserve it, or keep it in the menu"), .muted)
      }
      switch status.role {
      case .none: fact(tr("Site"), tr("none yet: start one here, or join one"), .warning)
      case .member(let message, let isProblem): fact(tr("Site"), message, isProblem ? .critical : .plain)
      case .site(let lines):
        fact(tr("Site"), lines.isEmpty ? tr("on this box; it has no cluster yet") : tr("on this box"))
        for line in lines { fact("", line.text, line.severity?.mark.style ?? .plain) }
      }
    }
    y += 1
    if let activity = status.activity { fact("", activity + " ...", .info) }
    if let failure = status.failure { fact(tr("Failed"), failure, .critical) }
  }
}
