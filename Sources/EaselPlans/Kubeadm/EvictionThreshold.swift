internal import EaselHostPlan
internal import EaselModel

/// With less than 15 % of the images' file system free (`imagefs.available`), the kubelet removes every image that no container uses.
/// Older containerd releases ignore pins, so a static pod that is restarted then may find no image.
extension KubeadmPlan {
  func evictionThresholdCheck(addingBytes bytes: Int64 = 0, unless isDone: StepCheck = .none) -> PlanStep {
    require(
      "eviction-threshold", "Check that the kubelet will keep the images",
      Self.staysAboveEvictionThreshold.reading([
        "\(bytes / 1024)", "/var/lib/containerd", "/var/lib/kubelet/config.yaml",
      ]),
      "DiskFull", "the kubelet removes images when less than 15 % of their disk is free", check: isDone)
  }

  /// After `$1` more KiB in `$2`. Passes if the kubelet has thresholds of its own, in `$3` or as a flag, or if the images are elsewhere.
  static let staysAboveEvictionThreshold = Script(evictionThresholdTest)

  static let evictionThresholdTest = #"""
    ! { cat "$3"; pgrep -ax kubelet; } 2>/dev/null | grep -qE '^evictionHard:|--eviction-hard' || exit 0
    df -Pk -- "$2" 2>/dev/null | awk -v added="$1" -v path="$2" 'NR == 2 && (short = $2 * 0.15 + added - $4) > 0 {
      printf "free %d MiB on the disk of %s, then retry\n", short / 1024 + 1, path; exit 1 }' >&2
    """#
}
