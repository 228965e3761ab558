import EaselHostPlan
import EaselModel
import EaselPlans
import Testing

/// What the last round of a poll finds on real members.
@Suite(.serialized, .enabled(if: LocalControlPlane.isAvailable, "make kube-test runs these"))
struct EtcdInspectionServerTests {
  private func inspect(_ plane: LocalControlPlane, peers: [LocalControlPlane] = []) throws
    -> ClusterObservation.EtcdInspection
  {
    let plan = try EtcdInspector.plan(context: plane.context, peers: peers.map(\.member), inventory: nil)
    return EtcdInspector.read(try plane.run(plan.steps).outputs)
  }

  @Test func `a member without a leader has its data, and names the peer that it cannot reach`() throws {
    let (one, two) = (try LocalControlPlane("one", address: "3.1.1"), try LocalControlPlane("two", address: "3.1.2"))
    try LocalControlPlane.startCluster(one, two)
    #expect(try inspect(one, peers: [one, two]) == .init())
    two.stop()
    let found = try inspect(one, peers: [one, two])
    #expect(found.unreachablePeers == ["two"] && found.dataLoss == nil && found.crash == nil)
    #expect(try inspect(two, peers: [one, two]) == .init(), "a member that is only stopped")
  }

  @Test func `a damaged database is a crash, and data that was removed is gone, also when etcd runs again`() throws {
    let plane = try LocalControlPlane("one", address: "3.2.1")
    try LocalControlPlane.startCluster(plane)
    plane.stop()
    try Shell.sh(#"dd if=/dev/zero of="$1/var/lib/etcd/member/snap/db" bs=4k count=2 conv=notrunc"#, plane.root)
    try plane.start([])
    #expect(plane.waitForExit() != 0)
    let damaged = try inspect(plane)
    #expect(damaged.crash != nil && damaged.dataLoss == nil)
    try Shell.sh(#"rm -r "$1/var/lib/etcd/member""#, plane.root)
    #expect(try inspect(plane).dataLoss == .empty)
    try plane.start(["--initial-cluster", plane.peer])
    try plane.etcdctl("put", "/registry/namespaces/default", "k8s")
    #expect(try inspect(plane).dataLoss == .empty)
    try plane.etcdctl("put", "/registry/rolebindings/kube-system/kubeadm:kubelet-config", "k8s")
    #expect(try inspect(plane).dataLoss == nil, "someone has only deleted the ClusterRoleBindings")
  }
}
