import EaselModel
import EaselYAML
import Foundation
import Testing

@testable import EaselClusterAPI

/// The upstream CustomResourceDefinitions, which are no part of this repository: beside the checkout, or where `EASEL_TEST_CRDS` says.
enum Definitions {
  static let folder =
    ProcessInfo.processInfo.environment["EASEL_TEST_CRDS"]
    ?? URL(filePath: #filePath).appending(path: "../../../../shared/crds").standardized.path
  static let areThere = FileManager.default.fileExists(atPath: folder)

  /// The schemas by `apiVersion/Kind`.
  static let schemas: [String: JSON] = {
    var schemas: [String: JSON] = [:]
    for file in (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? [] where file.hasSuffix(".yaml") {
      guard let data = FileManager.default.contents(atPath: "\(folder)/\(file)"),
        let definition = try? YAMLReader.documents(bytes: Array(data), file: file).first?.root.json
      else { continue }
      let (group, kind) = (definition.spec.group.string ?? "", definition.spec.names.kind.string ?? "")
      for version in definition.spec.versions.array ?? [] where version.served == true {
        schemas["\(group)/\(version.name.string ?? "")/\(kind)"] = version.schema.openAPIV3Schema
      }
    }
    return schemas
  }()
}

@Suite(
  .enabled(if: Definitions.areThere, "there are no CustomResourceDefinitions: set EASEL_TEST_CRDS to their folder"))
struct SchemaTests {
  @Test(arguments: Environment.all)
  func `every object is as its CustomResourceDefinition says`(environment: Environment) throws {
    // The data set does not have the address pool's definition.
    for object in try Samples.all(environment).flatMap(\.objects) where object.kind != "InClusterIPPool" {
      let (version, kind) = (object.apiVersion.string ?? "", object.kind.string ?? "")
      let schema = try #require(Definitions.schemas["\(version)/\(kind)"], "there is no \(kind) in \(version)")
      #expect(Schema(json: schema.properties.spec).problems(object.spec, at: "\(kind).spec") == [])
    }
  }

  @Test(arguments: Environment.all)
  func `a provider reports capacity if its machine templates have that status`(environment: Environment) throws {
    let provider = environment.provider
    let schema = try #require(Definitions.schemas["\(provider.apiVersion)/\(provider.prefix)MachineTemplate"])
    #expect(provider.reportsCapacity == (schema.properties.status.properties.capacity != .null))
  }
}
