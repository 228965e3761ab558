import EaselKube
import EaselModel
import Testing

@testable import EaselClusterAgent

@Suite struct IgnoredFieldsTests {
  private func merged(_ path: String, live: JSON, into desired: JSON, kind: KubeKind = .configMap) -> KubeObject {
    IgnoredFields(fields: [IgnoredField(kind: kind.name, path: path)])
      .merging(KubeObject(kind, "a", in: nil, live), into: KubeObject(kind, "a", in: nil, desired))
  }

  @Test(arguments: ["*", "web", "0"])
  func `an element is matched by its name, wherever others have put it`(segment: String) {
    let live: JSON = ["list": [["name": "proxy", "image": "p"], ["name": "web", "image": "theirs", "port": 2]]]
    let desired: JSON = ["list": [["name": "web", "image": "a", "port": 1], ["name": "new", "image": "b"]]]
    #expect(
      merged("/list/\(segment)/image", live: live, into: desired).list
        == [["name": "web", "image": "theirs", "port": 1], ["name": "new", "image": "b"]])
  }

  @Test(arguments: 0..<64)
  func `any key can be named, and no other one changes`(number: Int) {
    let key = [number & 3, number >> 2 & 3, number >> 4].map { ["~", "/", "0", "1"][$0] }.joined()
    let path = "/data/" + key.replacing("~", with: "~0").replacing("/", with: "~1")
    let object = merged(path, live: ["data": [key: 2, "other": 2]], into: ["data": [key: 1, "other": 1]])
    #expect(object.data == [key: 2, "other": 1])
  }

  @Test func `a secret's stringData does not replace an ignored key`() {
    let secret = merged(
      "/data/key", live: ["data": ["key": "Yg=="]], into: ["stringData": ["key": "a", "user": "a"]], kind: .secret)
    #expect(secret.data == ["key": "Yg==", "user": "YQ=="] && secret.stringData == .null)
  }

  @Test(arguments: ["", "/", "spec", "/spec//a", "/*", "/kind", "/metadata", "/metadata/name", "/metadata/labels"])
  func `a path that is no field of the content is refused`(path: String) {
    #expect(IgnoredField(kind: "Pod", path: path).segments == nil)
  }
}
