import EaselHostPlan
import EaselModel
import EaselPlans
import Testing

/// What a recovery leaves of a real etcd.
@Suite(.enabled(if: LocalControlPlane.isAvailable, "make kube-test runs these"))
struct RebuildServerTests {
  @Test func `the survivor starts with its data, and without it neither joins a former member nor starts empty`() throws
  {
    let (one, two) = (try LocalControlPlane("one", address: "2.1.1"), try LocalControlPlane("two", address: "2.1.2"))
    try LocalControlPlane.startCluster(one, two)
    // etcd commits its database at least for a snapshot.
    try two.etcdctl("snapshot", "save", "\(two.root)/snapshot")
    two.stop()
    let manifest = "\(two.root)/etc/kubernetes/manifests/etcd.yaml"
    try Shell.sh(
      #"printf '    - %s\n' "--initial-cluster=$2" --initial-cluster-state=existing >"$1""#, manifest,
      "\(one.peer),\(two.peer)")
    let input = EtcdInput(stamp: "test", usesOwnData: true, revision: 0, renewsCertificates: false)
    let steps = try two.plan(.rebuildEtcd, input).prefix { $0.name != "write-hosts" }
    #expect(try two.run(Array(steps)).failure == nil)
    let flags = try Shell.sh(#"sed 's/^ *- //; s/https:/http:/' "$1""#, manifest).split(separator: "\n").map(
      String.init)
    try #require(flags == ["--initial-cluster=\(two.peer)", "--initial-cluster-state=existing"])
    try two.start(flags)
    #expect(try two.etcdctl("get", "--prefix", "/registry/").contains("kubeadm:get-nodes"))
    two.stop()
    try Shell.sh(#"rm -r "$1/var/lib/etcd/member""#, two.root)
    try two.start(flags)
    #expect(two.waitForExit() == 1)
  }

  @Test func `a former member is left running only with a quorum that is old enough`() throws {
    let (one, two) = (try LocalControlPlane("one", address: "2.2.1"), try LocalControlPlane("two", address: "2.2.2"))
    try LocalControlPlane.startCluster(one, two)
    func isLeftRunning(after seconds: Int) throws -> Bool {
      let check = try one.plan(.fence, FenceInput(servingSeconds: seconds))[0]
      return try one.run([check]).failure?.hasPrefix(FenceInput.refusal) == true
    }
    #expect(try isLeftRunning(after: 0) && !isLeftRunning(after: 1_000_000_000))
    two.stop()
    #expect(try !isLeftRunning(after: 0))
  }
}
