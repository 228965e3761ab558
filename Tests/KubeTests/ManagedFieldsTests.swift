import EaselModel
import Testing

@testable import EaselKube

struct ManagedFieldsTests {
  @Test func `only the lists are emptied, whatever texts are in and around them`() throws {
    let parts = ["]", "[", "\"", "\\", "\"managedFields\":[", "é"]
    for first in parts {
      for second in parts {
        let text = JSON.string(first + second)
        func list(_ fields: JSON) -> JSON {
          let item: JSON = ["metadata": ["annotations": ["a": text], "managedFields": fields, "name": text]]
          return ["items": [item, item]]
        }
        let bytes = Array(list([["fieldsV1": .object([first + second: [text, [text]]])]]).text.utf8)
        #expect(try JSON(parsing: ManagedFields.emptied(in: bytes)) == list([]))
        for count in 0..<bytes.count {
          #expect((try? JSON(parsing: ManagedFields.emptied(in: Array(bytes.prefix(count))))) == nil)
        }
      }
    }
  }
}
