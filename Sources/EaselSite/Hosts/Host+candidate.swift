import EaselModel
import EaselProcess

extension Host {
  /// A host that is not in the site yet.
  package init(candidate name: String, spec: Spec) {
    self.init(metadata: Metadata(name: name, uid: "new", createdAt: .wallClock()), spec: spec)
  }
}

extension Host.Spec {
  /// This machine, by default at its first address that other machines may reach.
  package static func thisMachine(address: String? = nil) -> Host.Spec {
    Host.Spec(transport: .local, address: address ?? ThisMachine.address() ?? "127.0.0.1")
  }
}
