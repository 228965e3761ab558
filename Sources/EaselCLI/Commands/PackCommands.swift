import EaselContent
import EaselFiles
import EaselModel
import Glibc

let packsOption = OptionDefinition.value(
  "packs", "DIR", "A folder with more packs (besides ~/.config/easel/packs and /etc/easel/packs)", repeats: true,
  completes: .files, field: FormField("Folders with packs", example: "/srv/packs"))

private func library(_ invocation: Invocation) throws -> PackLibrary {
  let folders = invocation.all("packs").map(OperatorFile.absolute)
  for folder in folders where access(folder + "/.", R_OK) != 0 {
    throw EaselError(.notFound, .fileUnreadable, "\(folder) is not a folder with packs", advice: "check --packs")
  }
  return try .installed(adding: folders)
}

/// `easel get packs`, which needs no site.
func printPacks(_ invocation: Invocation, named names: [String]) throws {
  let library = try library(invocation)
  let packs = names.isEmpty ? library.packs : try names.map(library.pack)
  let format = invocation.format
  if format.isStructured {
    return names.count == 1
      ? try printValue(packs[0], format: format) : try printValue(["items": packs], format: format)
  }
  if format == .name { return Terminal.out(packs.map { "pack/\($0.name)" }.joined(separator: "\n")) }
  let isWide = format == .wide
  var table = Table(
    ["NAME", "KIND", "VERSION", "KUBERNETES", "DESCRIPTION"] + (isWide ? ["PORTS", "HOSTS NEED", "FILE"] : []))
  func cell(_ words: [String]) -> String { words.isEmpty ? "-" : words.joined(separator: "; ") }
  table.rows = packs.map { pack -> [String] in
    let usual: [String] = [pack.name, pack.kind.words, pack.versions[0], pack.kubernetes ?? "any", pack.description]
    let needs: [String] = (pack.requires ?? []).map(\.description) + (pack.hostNeeds ?? [])
    let more: [String] = [cell(pack.ports ?? []), cell(needs), library.files[pack.name] ?? "built in"]
    return isWide ? usual + more : usual
  }
  Terminal.out(table: table)
}

let createProfileCommand = CommandDefinition(
  name: "profile", aliases: ["profiles"], summary: "Write the folder of a profile, from packs or from Palette's export",
  discussion:
    "Nothing is downloaded, and no site is needed. Edit the folder, keep it in Git, and add it to a site with easel apply -f DIR.",
  arguments: [ArgumentDefinition(name: "NAME", help: "The profile's name", field: FormField("Name", example: "shop"))],
  options: [
    .value(
      "pack", "NAME[@VERSION]", "A pack, see easel get packs; repeat it in the order of installation", repeats: true,
      field: FormField("Packs", example: "cert-manager", source: .packs)),
    .value(
      "from", "FILE", "A profile that Palette has exported", completes: .files,
      field: FormField("Palette's export", example: "export.json")),
    .value(
      "version", "VERSION", "The profile's version (default: 1.0.0, or that of the export)",
      field: FormField("Version", example: "1.1.0")),
    .value(
      "to", "DIR", "The folder to create (default: NAME)", completes: .newFiles,
      field: FormField(
        "Folder", example: "profiles/shop", help: "The folder to create; without one, it gets the profile's name")),
    packsOption,
  ]
) { invocation in
  guard invocation.has("pack") != invocation.has("from") else {
    throw invocation.usage("\(invocation.path) needs either --pack NAME or --from FILE")
  }
  let name = invocation.arguments[0]
  let packs = invocation.all("pack").flatMap(commaList)
  var draft =
    try invocation.value("from").map {
      try ProfileDraft(paletteExport: readFile($0), file: $0, library: library(invocation))
    }
    ?? ProfileDraft(name: name, version: "1.0.0", packs: packs, from: library(invocation))
  (draft.name, draft.version) = (name, invocation.value("version") ?? draft.version)
  let folder = invocation.value("to") ?? name
  try draft.write(to: OperatorFile.absolute(folder))
  Terminal.out("profile \(name) \(draft.version) is in \(folder): \(draft.editableFiles.joined(separator: ", "))")
  for warning in draft.warnings { Terminal.err("warning: \(warning)") }
  for need in draft.needs { Terminal.out("  \(need)") }
  Terminal.out("add it to the site with: easel apply -f \(folder.shellWord)")
}
