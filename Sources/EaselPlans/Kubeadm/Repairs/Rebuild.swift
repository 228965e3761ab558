internal import EaselHostPlan
internal import EaselModel

/// Starts etcd over on one control plane, and lets the others join it with empty data directories.
extension KubeadmPlan {
  func stopForRebuild(_ input: EtcdInput) -> [PlanStep] {
    if input.usesOwnData { return findTool(input) + stopControlPlane() + readRevision(input) }
    // The old data is only kept, and etcd's log makes it whole. A leader would wait for a successor among members that stop too.
    return [
      startContainerd, stopKubelet,
      stopContainers(
        "stop-control-plane", "Stop etcd and the other static pods", Self.apiComponents + ["etcd"], graceSeconds: 1),
    ]
  }

  /// On a control plane that is stopped.
  func rebuildEtcd(_ input: EtcdInput) -> [PlanStep] {
    let build = input.usesOwnData ? findTool(input) + [buildFromOwnData(input)] : []
    return build + replaceData(input) + [forgetFormerMembers] + start(input) + [
      PlanStep(
        "wait-for-etcd", "Wait until etcd has a leader",
        .wait(.reading(layout.etcdctl(["member", "list"], commandTimeoutSeconds: 2)), everySeconds: 1),
        timeLimitSeconds: 600),
      disarmAlarms, waitForAPI, removeWorkDirectories, keepKubeconfig,
    ]
  }

  /// etcd reads these flags only if it has no data. It then refuses to start, instead of joining its former members or serving an
  /// empty cluster.
  private var forgetFormerMembers: PlanStep {
    PlanStep(
      "forget-members", "Remove the former members from etcd's manifest",
      .run(
        Script(Self.setMembersFunction + #"set_members "$1""#).command(["\(member.nodeName)=\(peerURL)"]).editing(
          Paths.etcdManifestFiles)),
      check: .idempotent(because: "it writes the same flags again"))
  }

  /// On a prepared host. kubeadm init keeps the authorities and the data that it finds.
  func initializeFromSnapshot(_ input: EtcdInput) throws -> [PlanStep] {
    var steps = try initialize()
    guard let index = steps.firstIndex(where: { $0.name == "init" })
    else {
      throw PlanDefect(step: "init", "it is missing")
    }
    // The data contains the objects by which a complete init is otherwise recognised.
    let isComplete = StepCheck.exists(Paths.complete)
    steps[index].check = isComplete
    if let clear = steps.firstIndex(where: { $0.name == "clear-half-made" }) { steps[clear].check = isComplete }
    let work = workDirectory(input)
    steps.insert(
      contentsOf: restoreKeys(from: work + "/pki.tar", unless: isComplete) + [
        PlanStep(
          "install-data", "Put the restored data in place",
          .run(
            Script(#"mkdir -p -m 700 "${2%/*}" && rm -rf "$2" && cp -a "$1" "$2""#).command([
              work + "/data/member", Self.etcdMember,
            ])),
          check: isComplete, timeLimitSeconds: 600)
      ], at: steps.firstIndex { $0.name == "create-encryption-key" } ?? index)
    return steps + [removeWorkDirectories]
  }

  /// It joins as a learner, which does not count for the quorum until it has all data.
  func rejoinEtcd(_ input: RejoinInput) -> [PlanStep] {
    let etcdctl = layout.etcdctl([]).map {
      $0.hasPrefix("--endpoints=") ? "--endpoints=https://\(input.peerAddress):2379" : $0
    }
    let isVoter = Client.memberVotes.check([member.nodeName] + etcdctl + ["member", "list"])
    let hasJoined = StepCheck.all([.exists(savedDirectory(input.etcd) + "/.moved"), .exists(Self.etcdMember), isVoter])
    let stop = stopControlPlane().map { step in
      var step = step
      if step.name != startContainerd.name { step.check = hasJoined }
      return step
    }
    return stop + [
      saveData(input.etcd),
      PlanStep(
        "add-member", "Add the machine to etcd as a learner",
        .run(
          Self.addLearner.command([member.nodeName, peerURL, input.staleMembers.joined(separator: " ")] + etcdctl)
            .editing(Paths.etcdManifestFiles)),
        check: .exists(Self.etcdMember), timeLimitSeconds: 180),
    ] + start(input.etcd) + [
      PlanStep(
        "promote-member", "Make it a voting member when it has all data",
        .run(Self.promoteLearner.command([peerURL] + etcdctl)), check: isVoter, timeLimitSeconds: 1800),
      waitForAPI, removeWorkDirectories,
    ]
  }

  private func start(_ input: EtcdInput) -> [PlanStep] {
    (input.renewsCertificates ? issueCertificates() : []) + hosts() + [startKubelet]
  }

  var disarmAlarms: PlanStep {
    PlanStep(
      "disarm", "Clear etcd's alarms", .run(Command(layout.etcdctl(["alarm", "disarm"]))),
      check: .idempotent(because: "without an alarm it does nothing"))
  }

  /// Makes the restored objects agree with the machines and the version of today.
  func reconcileObjects(_ input: ReconcileInput) -> [PlanStep] {
    let members = [member] + context.others.filter { input.joinedNodes.contains($0.nodeName) }
    var steps: [PlanStep] = []
    if !input.retiredNodes.isEmpty {
      steps.append(
        PlanStep(
          "delete-retired", "Delete the nodes of the machines that were lost",
          .run(Command(kubectl(["delete", "node", "--ignore-not-found"] + input.retiredNodes))),
          check: .idempotent(because: "deleting a node that does not exist changes nothing"), timeLimitSeconds: 120))
    }
    guard input.isFromBackup else { return steps }
    let names = [Machine.Role.controlPlane, .worker].map { role in
      members.filter { $0.role == role }.map(\.nodeName).joined(separator: " ")
    }
    return steps + [
      PlanStep(
        "delete-strangers", "Delete the nodes that have left since the backup",
        .run(Self.deleteSilentNodes.command([members.map(\.nodeName).joined(separator: "\n")] + kubectl([]))),
        check: .idempotent(because: "it deletes only nodes that are no members and send no heartbeat"),
        timeLimitSeconds: 180),
      PlanStep(
        "mark-nodes", "Mark the nodes that have joined since the backup",
        .run(Self.markNodes.command(names + [rules.criSocket] + kubectl([]))),
        check: .idempotent(because: "it adds only what is missing"), timeLimitSeconds: 300),
      PlanStep(
        "set-version", "Record the version that the control plane runs", .run(Self.setVersion.command(kubectl([]))),
        check: .idempotent(because: "it changes only a version that differs"), timeLimitSeconds: 120),
    ] + uploadSettings()
  }

  /// Defines `set_members NAME=URL,...`.
  private static let setMembersFunction =
    HandEdits.editFunction + #"""
      set_members() {
        edit \#(Paths.manifests)/etcd.yaml -e '/^ *- --initial-cluster-state=/d' \
          -e "s|^\( *- \)--initial-cluster=.*|\1--initial-cluster=$1\n\1--initial-cluster-state=existing|"
      }

      """#

  /// `$3` names the members that are replaced. etcd refuses a change for five seconds after a member has connected.
  static let addLearner = Script(
    setMembersFunction + #"""
      name=$1; peer=$2; stale=" $3 "; shift 3
      retry() { for try in $(seq 60); do "$@" && return; sleep 1; done; exit 1; }
      list=$("$@" member list) || exit 1
      for id in $(echo "$list" | awk -F', ' -v stale="$stale" '$3 != "" && index(stale, " " $3 " ") {print $1}'); do
        retry "$@" member remove "$id"
      done
      retry "$@" alarm disarm
      add() { "$@" member list | grep -qF ", $peer," || "$@" member add "$name" --learner "--peer-urls=$peer" >/dev/null; }
      retry add "$@"
      list=$("$@" member list) || exit 1
      set_members "$(echo "$list" | awk -F', ' -v name="$name" -v peer="$peer" '{print ($4 == peer ? name : $3) "=" $4}' | paste -sd ,)"
      """#)

  private static let promoteLearner = Script(
    #"""
    peer=$1; shift
    while list=$("$@" member list); do
      id=$(echo "$list" | awk -F', ' -v peer="$peer" '$4 == peer && $6 == "true" {print $1}')
      if [ -z "$id" ] || "$@" member promote "$id" 2>/dev/null; then exit 0; fi
      sleep 1
    done
    exit 1
    """#)

  /// A node that was joined without Easel renews its lease every ten seconds, and stays.
  private static let deleteSilentNodes = Script(
    #"""
    members=$1; shift
    nodes=$("$@" get nodes -o 'jsonpath={range .items[*]}{.metadata.name}{"\n"}{end}') || exit 1
    strangers=$(echo "$nodes" | grep -vxF -e "$members") || exit 0
    leases() { "$@" -n kube-node-lease get leases -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.renewTime}{"\n"}{end}'; }
    before=$(leases "$@") && sleep 20 && after=$(leases "$@") || exit 1
    for node in $strangers; do
      if [ "$(echo "$before" | grep "^$node ")" = "$(echo "$after" | grep "^$node ")" ]; then "$@" delete node "$node" || exit 1; fi
    done
    """#)

  /// A kubelet registers its node again without what kubeadm had added. The control planes of `$1` get the taint, and with it the
  /// label for load balancers, if others have it.
  /// A worker of `$2` can have been a control plane in the backup.
  private static let markNodes = Script(
    #"""
    planes=$1; workers=" $2 "; socket=$3; shift 3
    role=node-role.kubernetes.io/control-plane balancers=\#(Cluster.ControlPlane.balancerLabel)
    marked=$("$@" get nodes -l "$role" -o 'jsonpath={.items[*].spec.taints[*].key}') || exit 1
    for node in $planes; do
      until "$@" get node "$node" -o name >/dev/null 2>&1; do sleep 1; done
      "$@" label node "$node" --overwrite "$role=" >/dev/null || exit 1
      case " $marked " in *" $role "*) ;; *) continue ;; esac
      "$@" taint node "$node" --overwrite "$role:NoSchedule" >/dev/null &&
        "$@" label node "$node" --overwrite "$balancers=" >/dev/null || exit 1
    done
    for node in $("$@" get nodes -l "$role" -o 'jsonpath={.items[*].metadata.name}'); do
      case $workers in *" $node "*) ;; *) continue ;; esac
      "$@" taint node "$node" "$role-" >/dev/null 2>&1
      "$@" label node "$node" "$role-" "$balancers-" >/dev/null || exit 1
    done
    "$@" annotate nodes --all --overwrite "kubeadm.alpha.kubernetes.io/cri-socket=$socket" >/dev/null
    """#)

  /// A backup can be of another patch release, whose images the hosts no longer have.
  private static let setVersion = Script(
    #"""
    version=$(sed -n 's|^ *image: .*/kube-apiserver:||p' \#(Paths.manifests)/kube-apiserver.yaml)
    config=$("$@" -n kube-system get configmap kubeadm-config -o yaml) || exit 1
    if echo "$config" | grep -q "kubernetesVersion: $version\$"; then exit 0; fi
    image=$("$@" -n kube-system get daemonset kube-proxy --ignore-not-found -o 'jsonpath={.spec.template.spec.containers[0].image}') &&
      { test -z "$image" || "$@" -n kube-system set image --field-manager=easel daemonset/kube-proxy "kube-proxy=${image%:*}:$version"; } &&
      echo "$config" | sed "s/kubernetesVersion: v[0-9.]*/kubernetesVersion: $version/" | "$@" replace --field-manager=easel -f -
    """#)
}
