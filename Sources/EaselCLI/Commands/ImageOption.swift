import EaselContent
import EaselModel
import EaselSiteAPI

/// The system of a new cluster's boxes; nil unless it is in appliance mode.
func applianceImage(_ invocation: Invocation, for profile: Profile) throws -> OSImage? {
  let mode = invocation.value("mode")
  if let mode, (mode == "controller") != invocation.has("environment") {
    throw invocation.usage(
      mode == "controller" ? "--mode controller needs --environment" : "--environment needs --mode controller")
  }
  let named = invocation.all("image").compactMap(OSImage.Reference.init).last
  if named != nil, mode == "agent" || invocation.has("environment") {
    throw invocation.usage("--image NAME@NUMBER needs --mode appliance")
  }
  guard !invocation.has("environment"), mode != "agent" else { return nil }
  if let reference = named ?? profile.spec.osImage {
    return try osImage(named: reference.description, invocation)
  }
  if !invocation.has("dry-run") { try waitForHosts(1, in: invocation.site) }
  let snapshot = try invocation.snapshot
  let hosts = ["control-plane-hosts", "worker-hosts"].flatMap { commaList(invocation.value($0)) }
  guard mode != nil || snapshot.hasOnlyBoxes(among: hosts) else { return nil }
  guard let image = snapshot.installedImage(on: hosts) else {
    let hasBoxes = snapshot.freeHosts.contains { $0.appliance != nil }
    throw EaselError(
      .refused, .noImage, hasBoxes ? "the boxes do not share an image" : "the site has no free box",
      advice: hasBoxes
        ? "choose one with --image NAME@NUMBER; see: \(easel: "get hosts -o wide")"
        : "invite one: \(easel: "host invite")")
  }
  return try osImage(named: image.reference.description, invocation)
}

/// `NAME@NUMBER`, or the newest of a name. `--version` must agree with it.
func osImage(named name: String, _ invocation: Invocation) throws -> OSImage {
  let snapshot = try invocation.snapshot
  let known = snapshot.osImages(with: try invocation.site.send(ListVersions()).images)
  guard let image = known.last(where: { $0.reference.description == name || $0.reference.name == name }) else {
    throw EaselError.missingImage(name, among: known)
  }
  if let wish = try invocation.value("version").map(VersionWish.init),
    wish.exact.map({ $0 != image.kubernetesVersion }) ?? (wish.minor != image.kubernetesVersion.minor)
  {
    throw invocation.usage("\(image.reference) contains Kubernetes \(image.kubernetesVersion): leave out --version")
  }
  return image
}
