import EaselHostPlan
import EaselModel

/// The items that a site has chosen to restore or accept, in the state in which it has observed them.
struct ItemSelection {
  /// By subject; empty for an item that was missing, and `*` for one that could not be read.
  /// Nil from a site before 1.0.0, which cannot choose.
  var digests: [String: String]?

  func toRestore(among defects: [Defect]) throws -> [Defect] {
    guard digests == nil else { return try chosen(among: defects) }
    if let defect = defects.first(where: { $0.mismatch != nil }) {
      throw APIError("\(defect.text); upgrade the site's Easel to repair this host")
    }
    return defects
  }

  func toAccept(among defects: [Defect]) throws -> [Defect] {
    guard digests == nil else { return try chosen(among: defects) }
    return defects.filter { $0.digest != nil || !MemberDeclaration.isEssential($0.subject) }
  }

  private func chosen(among defects: [Defect]) throws -> [Defect] {
    try defects.filter { defect in
      guard let digest = digests?[defect.subject] else { return false }
      // An earlier attempt may have moved a program away already.
      let isMoved = defect.digest == nil && MemberDeclaration.programs.contains(defect.subject)
      guard digest == defect.digest ?? "" || digest == "*" || isMoved else {
        throw APIError("\(defect.subject) has changed since the plan was made: abort, and diagnose the cluster again")
      }
      return true
    }
  }
}
