import CSys
import EaselAgentProtocol
import EaselModel
import EaselProcess
import FoundationEssentials

/// The owner: the highest (site, epoch) that the agent has accepted, and who it is. Flushed to disk before it takes
/// effect.
///
/// The epoch increases with every new leader and every new owner, so requests of a former owner are refused in whatever
/// order they arrive.
struct OwnerRecord {
  /// The contents of the file. Files of older agents have no note.
  private struct Content: Codable {
    var site: String
    var epoch: Int64
    var note: OwnerNote?
  }

  private let path: String
  private(set) var fence: Fence?
  private(set) var note: OwnerNote?

  /// Reads the record. An unreadable record is an error: the owner must not be lost by accident.
  init(_ state: StateFolder) throws {
    path = state.fence
    guard Files.status(path) != nil else { return }
    let content = try Content(json: try Files.read(path, limit: 1 << 16))
    fence = Fence(site: content.site, epoch: content.epoch)
    note = content.note
  }

  /// Accepts a mutating request, or throws the reason for its refusal.
  mutating func admit(_ asked: Fence) throws {
    guard let known = fence else { return try write(asked, note: nil) }
    try confirm(asked)
    if asked.epoch > known.epoch { try write(asked, note: note) }
  }

  private static let adoptionAdvice =
    "adopt it with: easel adopt host HOST, or a member with: easel adopt cluster NAME --via HOST"

  /// Accepts only the owner. Does not change the owner.
  func confirm(_ asked: Fence?) throws {
    guard let known = fence, let asked else {
      throw RPCFailure(
        "OwnerOnly", "only the owner of this host may do that: \(fence.map(owner) ?? "it has no owner")",
        advice: "add the host to a site with: easel host add HOST; adopt it with: easel adopt host HOST")
    }
    guard known.site == asked.site else {
      throw RPCFailure(
        "OwnedByAnotherSite", "this host belongs to \(owner(known)), not to site \(asked.site)",
        advice: Self.adoptionAdvice)
    }
    guard asked.epoch >= known.epoch else {
      throw RPCFailure(
        "StaleEpoch",
        "epoch \(asked.epoch) of site \(asked.site) is out of date; this host has accepted \(known.epoch)",
        advice: "another engine leads this site now, or it was restored elsewhere from a backup")
    }
  }

  /// Makes a site the owner. Idempotent.
  mutating func adopt(_ request: AdoptRequest) throws {
    let asked = request.fence
    if let known = fence, known.site == asked.site {
      try admit(asked)
      if note == nil, let new = self.new(request) { try write(asked, note: new) }
      return
    }
    if let known = fence {
      guard request.force else {
        throw RPCFailure(
          "OwnedByAnotherSite", "this host belongs to \(owner(known))",
          advice: "\(Self.adoptionAdvice); the former owner is refused from then on")
      }
      guard asked.epoch > known.epoch else {
        throw RPCFailure(
          "StaleEpoch",
          "this host belongs to \(owner(known)) under epoch \(known.epoch), and the adoption's epoch \(asked.epoch) is not higher",
          advice: "someone else adopted it first: check the owner, then adopt it again")
      }
    }
    try write(asked, note: new(request))
  }

  private func new(_ request: AdoptRequest) -> OwnerNote? {
    guard request.name != nil || request.by != nil else { return nil }
    return OwnerNote(
      name: Self.word(request.name), by: Self.word(request.by), sinceMilliseconds: csys_wall_milliseconds())
  }

  /// Names are untrusted: limit them to one short line.
  private static func word(_ text: String?) -> String {
    String((text ?? "").unicodeScalars.filter { $0.value >= 0x20 && $0.value != 0x7f }.prefix(200).map(Character.init))
  }

  private func owner(_ known: Fence) -> String {
    guard let note, !note.name.isEmpty else { return "site \(known.site)" }
    let since = Date(timeIntervalSince1970: Double(note.sinceMilliseconds / 1000)).formatted(.iso8601)
    return "site \(note.name) (uid \(known.site)), which adopted it at \(since)"
      + (note.by.isEmpty ? "" : " by \(note.by)")
  }

  private mutating func write(_ next: Fence, note new: OwnerNote?) throws {
    let content = Content(site: next.site, epoch: next.epoch, note: new)
    try Files.replace(path, mode: 0o600, bytes: Array(try JSONEncoder().encode(content)))
    (fence, note) = (next, new)
  }
}
