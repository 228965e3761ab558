/// Turns the name of an environment's field into its label.
enum FieldLabel {
  private static let spellings = Dictionary(
    uniqueKeysWithValues: [
      "AMI", "API", "AWS", "CA", "CIDR", "CPU", "CPUs", "DNS", "GiB", "ID", "IP", "MAAS", "MiB", "SSH", "URL", "VM",
      "VPC",
    ].map { ($0.lowercased(), $0) })

  /// `sshPublicKey` becomes "SSH public key".
  static func text(for name: String) -> String {
    var spaced = ""
    for character in name.replacing("iB", with: "ib") {
      if character.isUppercase, spaced.last?.isLowercase == true { spaced += " " }
      spaced.append(character)
    }
    let words = spaced.lowercased().split { " _-".contains($0) }.map { spellings[String($0)] ?? String($0) }
    return words.joined(separator: " ").withCapital
  }
}
