/// The first names of a list that can be long.
package func abridged(_ names: [String], limit: Int = 5) -> String {
  names.prefix(limit).joined(separator: ", ") + (names.count > limit ? " and \(names.count - limit) more" : "")
}
