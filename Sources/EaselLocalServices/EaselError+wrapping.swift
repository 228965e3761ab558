import EaselModel

extension EaselError {
  /// Keeps an `EaselError`, and reports any other error as `Unexpected`.
  init(wrapping error: any Error) { self = error as? EaselError ?? EaselError(.failed, "Unexpected", "\(error)") }
}
