import EaselConsole
import EaselModel

extension CommandSession {
  /// Blocks until the user has answered; nil if they have left.
  func ask(_ question: Question) -> String? { ask(question) { pause(milliseconds: 10) } }

  /// Asks what was written for a terminal. A prompt that ends in a choice of yes and no gets buttons.
  func ask(prompt: String, isSecret: Bool) -> String? {
    var lines = prompt.split(separator: "\n").map(\.trimmed)
    let last = lines.popLast() ?? ""
    for line in lines { write(line + "\n", isOutput: false) }
    if let choice = ["[y/N]", "[yes/no]"].first(where: last.hasSuffix) {
      return ask(.yesOrNo(last.dropLast(choice.count).trimmed))
    }
    return ask(.text(last.hasSuffix(":") ? String(last.dropLast()) : last, isSecret: isSecret))
  }
}
