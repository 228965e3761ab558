internal import EaselHostPlan
internal import EaselModel

/// Kubelet and controller manager create a directory for FlexVolume plugins below /usr/libexec. Where that is read-only, patches
/// move it for this host alone, so that a cluster can mix both kinds of host.
extension KubeadmPlan {
  private var volumePlugins: String { "\(layout.kubernetesPlugins)/kubelet-plugins/volume/exec" }

  func requireSupportedLayout() throws(EaselError) {
    guard layout != .standard, !rules.hasKubeletPatch else { return }
    throw EaselError(
      .refused, .readOnlyUsr,
      "/usr on \(member.nodeName) is read-only, which Easel does not support with Kubernetes \(context.version)",
      advice: "choose Kubernetes 1.31 or later, or another host")
  }

  /// Lines of the kubelet's configuration.
  var volumePluginSettings: [String] { layout == .standard ? [] : ["volumePluginDir: \(volumePlugins)"] }

  var volumePluginPatch: [PlanStep] {
    guard layout != .standard, isControlPlane else { return [] }
    let path = "\(Paths.patches)/kube-controller-manager+strategic.yaml"
    let text = """
      spec:
        volumes:
        - name: flexvolume-dir
          hostPath: {path: \(volumePlugins), type: DirectoryOrCreate}

      """
    return [
      PlanStep(
        "write-plugin-patch", "Move the controller manager's volume plugins out of /usr",
        .write(FileSpec(path: path, text: text)), undo: .remove([path]))
    ]
  }
}
