import EaselContent
import EaselFiles
import EaselSite
import EaselModel
import EaselPlans
import EaselRuntime
import Glibc

/// The content folder that `--content` names, as an absolute path, once its index was read.
func contentFolder(_ invocation: Invocation) throws -> String? {
  guard let folder = invocation.value("content") else { return nil }
  let path = OperatorFile.absolute(folder)
  try TrustList(state: SiteOpening.directory(invocation).path).check(folder: path)
  let (result, message) = try checkContent(path)
  // Files may still be on their way; what needs one of them is stopped until it is there.
  if result != .fine { Terminal.err("note: \(message)") }
  return path
}

/// What a content folder holds, for people.
func checkContent(_ folder: String) throws -> (Checkup.Finding.Result, String) {
  let content = try ContentFolder(path: folder)
  var missing: [String] = []
  for item in content.index.items {
    var status = stat()
    if stat("\(folder)/\(item.path)", &status) != 0 || Int64(status.st_size) != item.size { missing.append(item.path) }
  }
  guard missing.isEmpty else {
    return (.wrong, "\(folder): missing or of another size: \(missing.prefix(5).joined(separator: ", "))")
  }
  let versions = content.index.kubernetesVersions.joined(separator: ", ")
  return (.fine, "\(folder): \(content.index.items.count) files, Kubernetes \(versions)")
}
