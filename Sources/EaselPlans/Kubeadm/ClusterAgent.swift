package import EaselHostPlan
package import EaselModel

/// The agent in the cluster: its image on the control-plane hosts, and its manifests in the cluster.
extension KubeadmPlan {
  private func requireAgent(_ input: AgentInput) throws(EaselError) -> ClusterAgentSpec {
    guard let agent = input.agent, Argument.isImageReference(agent.image) else {
      throw EaselError(
        .refused, .planInputInvalid, "making a plan: the task names no image of the cluster's agent",
        field: "agent.image")
    }
    return agent
  }

  // MARK: - Images

  /// What the content does not have is left to the registries that the images name, except for the agent itself.
  func importAddOnImages(_ input: AgentInput) throws -> [PlanStep] {
    let agent = try requireAgent(input)
    let wanted = agent.images ?? []
    var steps: [PlanStep] = []
    for (index, image) in wanted.enumerated() {
      guard let item = content.items.first(where: { $0.images.contains(image) && $0.arch == architecture }) else {
        guard image == agent.image else { continue }
        throw EaselError(
          .refused, .contentMissing, "the content directory is missing the agent's image \(image) for \(architecture)",
          advice: "retry: the site packs it again")
      }
      steps += importAddOnImage(image, from: item, "\(index + 1)")
    }
    return steps + [
      PlanStep("remove-archives", "Remove the imported archives", .remove([Paths.archives])),
      PlanStep(
        "release-images", "Release the images that no add-on needs",
        .run(Self.unpinOtherAddOns.command(wanted).writing([WriteScope.images])),
        check: .idempotent(because: "an image that is not pinned is left as it is")),
    ]
  }

  /// For a repair. The others among the images belong to Kubernetes or to the cluster's settings.
  func importAddOnImages(among images: [String]) -> [PlanStep] {
    let ofKubernetes = content.images(for: member.role, version: context.version, arch: architecture).flatMap(\.images)
    let others = ofKubernetes + settings.images(for: member.role)
    return images.filter { !others.contains($0) }.enumerated().flatMap { index, image in
      content.item(withImage: image, arch: architecture).map {
        importAddOnImage(image, from: $0, "of-add-on-\(index + 1)")
      } ?? []
    }
  }

  private func importAddOnImage(_ image: String, from item: ContentIndex.Item, _ suffix: String) -> [PlanStep] {
    let archive = "\(Paths.archives)/\(item.name)-\(item.sha256.prefix(12)).tar"
    let isThere = Self.isAddOnImage.check([image])
    return [
      PlanStep(
        "place-image-\(suffix)", "Copy the archive of \(image)",
        .place(ContentReference(sha256: item.sha256, size: item.size, name: item.path), path: archive, mode: 0o400),
        check: isThere, undo: .remove([archive]), timeLimitSeconds: 600),
      PlanStep(
        "import-image-\(suffix)", "Import \(image)", .run(Self.importAddOn.command([archive, image])), check: isThere,
        undo: .run(Command(["ctr", "-n", "k8s.io", "images", "rm", image])), timeLimitSeconds: 600),
    ]
  }

  private static let isAddOnImage = Script(
    #"""
    test -n "$(ctr -n k8s.io images ls -q "name==\"$1\",labels.\"easel.internal/addons\"==\"yes\"")"
    """#)

  /// Pinned, because the registry that it names may be out of reach.
  private static let importAddOn = Script(
    #"""
    ctr -n k8s.io images import "$1" &&
      ctr -n k8s.io images label "$2" io.cri-containerd.pinned=pinned easel.internal/addons=yes && rm -f "$1"
    """#)

  private static let unpinOtherAddOns = Script(
    #"""
    ctr -n k8s.io images ls -q 'labels."easel.internal/addons"' | while read -r name; do
      case " $* " in
        *" $name "*) ;;
        *) ctr -n k8s.io images label "$name" io.cri-containerd.pinned= easel.internal/addons= >/dev/null || exit 1 ;;
      esac
    done
    """#)

  // MARK: - The manifests

  func installAgent(_ input: AgentInput) throws -> [PlanStep] {
    let agent = try requireAgent(input)
    guard let definition = agent.definition else {
      throw EaselError(
        .refused, .planInputInvalid, "making a plan: the task has no definition", field: "agent.definition")
    }
    let cluster = Cluster(
      metadata: Metadata(name: context.clusterName, uid: context.clusterUID, createdAt: .zero), spec: definition.cluster
    )
    let manifests = try AgentManifests.render(
      cluster: cluster, profiles: [definition.profile] + (definition.addOnProfiles ?? []), image: agent.image,
      isUploaded: true, merged: definition.merged,
      deleteData: definition.deleteData)
    let names = ["kind", "permissions", "definition", "program"]
    var steps: [PlanStep] = []
    // The kind of the definition is known some seconds after its own definition.
    for (name, text) in zip(names, manifests) {
      // The agent finds the values where it needs them.
      if name == "definition", !definition.masked.isEmpty { steps += applyVariables(definition.masked) }
      steps += apply(name, text)
      if name == "kind" { steps += [waitForKind] + definition.allAddOns.flatMap(applyArchive) }
    }
    steps.append(PlanStep("remove-manifests", "Remove the manifests from this host", .remove([Paths.agent])))
    if agent.skipsWait == true { return steps }
    return steps + [
      PlanStep(
        "wait-for-agent", "Wait until the agent runs",
        .wait(
          .reading(
            kubectl([
              "-n", ClusterResource.namespace, "rollout", "status", "deployment/easel-agent", "--timeout=10s",
            ])), everySeconds: 3), timeLimitSeconds: 600)
    ]
  }

  private func apply(_ name: String, _ text: String, secrets: [String] = []) -> [PlanStep] {
    let path = "\(Paths.agent)/\(name).yaml"
    return [
      PlanStep(
        "write-\(name)", "Write the manifest of the agent's \(name)",
        .write(FileSpec(path: path, mode: 0o600, text: text, secrets: secrets))),
      PlanStep(
        "apply-\(name)", "Apply the agent's \(name)",
        .run(
          Command(
            kubectl([
              "apply", "--server-side", "--force-conflicts", "--field-manager=easel", "--validate=false", "-f", path,
            ]))), check: .idempotent(because: "applying the same again changes nothing"), timeLimitSeconds: 120),
    ]
  }

  private func applyArchive(of layer: Profile.Layer) -> [PlanStep] {
    guard let content = layer.content else { return [] }
    let path = "\(Paths.agent)/\(content.sha256).tgz"
    // The agent verifies the digest.
    let exists = StepCheck.command(kubectl(["-n", ClusterResource.namespace, "get", "configmap"] + content.partNames))
    let apply = kubectl(
      ["apply", "--server-side", "--force-conflicts", "--field-manager=easel", "--validate=false", "-f", "-"],
      timeoutSeconds: 120)
    let prefix = String(content.partNames[0].dropLast())
    return [
      PlanStep(
        "place-layer-\(layer.name)", "Copy the files of \(layer.name)",
        .place(ContentReference(of: content, layer: layer.name), path: path, mode: 0o400),
        check: exists, undo: .remove([path]), timeLimitSeconds: 600),
      PlanStep(
        "apply-layer-\(layer.name)", "Store the files of \(layer.name) in the cluster",
        .run(Self.applyParts.command([path, prefix, "\(content.partNames.count)"] + apply)), check: exists,
        timeLimitSeconds: 900),
    ]
  }

  /// Creates the same objects as `AgentManifests.parts`.
  static let applyParts = Script(
    #"""
    file=$1 prefix=$2 count=$3; shift 3; test -r "$file" || exit 1
    for part in $(seq "$count"); do
      printf '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"namespace":"\#(ClusterResource.namespace)","name":"%s"},"binaryData":{"part":"' "$prefix$part"
      dd if="$file" bs=\#(Profile.Layer.Content.partSize) skip=$((part - 1)) count=1 2>/dev/null | base64 | tr -d '\n'
      printf '"}}\n'
    done | "$@"
    """#)

  private var waitForKind: PlanStep {
    PlanStep(
      "wait-for-kind", "Wait until the API server knows EaselCluster",
      .wait(
        Script.prints.reading(
          ["True"]
            + kubectl([
              "get", "crd", "easelclusters.easel.dev", "-o",
              #"jsonpath={.status.conditions[?(@.type=="Established")].status}"#,
            ])), everySeconds: 1), timeLimitSeconds: 120)
  }

  /// The values come with the request, in base64, and are put into the file on the host.
  private func applyVariables(_ names: [String]) -> [PlanStep] {
    let secrets = names.sorted().map { Cluster.variableSecret + $0 }
    let data = Dictionary(uniqueKeysWithValues: names.map { ($0, "{{secret:\(Cluster.variableSecret)\($0)}}") })
    return apply("variables", AgentManifests.secret(cluster: context.clusterName, data), secrets: secrets)
  }
}

extension ContentReference {
  package init(of content: Profile.Layer.Content, layer: String) {
    self.init(sha256: content.sha256, size: Int64(content.size), name: "layers/\(layer)")
  }
}
