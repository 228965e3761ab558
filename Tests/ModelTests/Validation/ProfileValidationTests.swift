import EaselModel
import Testing

@Suite struct ProfileValidationTests {
  private func layer(_ name: String, _ edit: (inout Profile.Layer) -> Void = { _ in }) -> Profile.Layer {
    var layer = Profile.Layer(
      name: name, kind: .addon, version: "1.0.0", manifests: [Profile.File(path: "a.yaml", text: "port: ${vars.port}")])
    edit(&layer)
    return layer
  }

  private func problems(
    _ layers: [Profile.Layer], _ variables: [Profile.Variable] = [Profile.Variable(name: "port", type: .number)],
    name: String = "stack", version: String = "1.0.0", distribution: String = "kubeadm"
  ) -> [String] {
    let spec = Profile.Spec(version: version, distribution: distribution, layers: layers, variables: variables)
    return ProfileValidation.check(name: name, spec: spec).map { "\($0.field ?? "") \($0.code)" }
  }

  @Test func aGoodProfileHasNoProblems() {
    let kubernetes = Profile.Layer(name: "kubernetes", kind: .kubernetes, version: "v1.33-v1.35")
    #expect(problems([kubernetes, layer("web"), layer("shop")]) == [])
  }

  @Test func everyProblemHasItsPlace() {
    #expect(
      problems([], name: "Stack", version: "1 0", distribution: "k9s") == [
        "metadata.name InvalidName", "spec.version InvalidVersion", "spec.distribution UnknownDistribution",
      ])
    let kubernetes = Profile.Layer(name: "kubernetes", kind: .kubernetes, version: "1.33")
    #expect(
      problems([layer("web"), kubernetes, layer("web")]) == [
        "spec.layers[1] LayerOrder", "spec.layers[1].version InvalidVersion", "spec.layers[2].name DuplicateLayer",
      ])
    #expect(problems([layer("web") { $0.manifests = [] }]) == ["spec.layers[0] InvalidLayer"])
    #expect(problems([layer("web") { $0.chart = Profile.Chart(path: "c") }]) == [])
    #expect(problems([layer("cilium") { $0.kind = .network }, layer("web")]) == [])
    #expect(problems([layer("web"), layer("cilium") { $0.kind = .network }]) == ["spec.layers[1] LayerOrder"])
    let secret = Profile.Variable(name: "key", default: "x", masked: true)
    #expect(
      problems([], [secret, Profile.Variable(name: "size", type: .choice)]) == [
        "spec.variables[0].default MaskedValue", "spec.variables[1].choices InvalidVariable",
      ])
  }

  @Test func anUnknownVariableIsFoundInItsFileAndLine() {
    let file = Profile.File(path: "web/service.yaml", text: "kind: Service\nport: ${vars.prot}\n")
    let spec = Profile.Spec(
      version: "1.0.0", distribution: "kubeadm", layers: [layer("web") { $0.manifests = [file] }],
      variables: [Profile.Variable(name: "port")])
    let problem = ProfileValidation.check(name: "stack", spec: spec).first
    #expect(problem?.file == "web/service.yaml" && problem?.line == 2 && problem?.code == "UnknownVariable")
  }

  @Test func valuesAreCheckedByTheirType() {
    let variables = [
      Profile.Variable(name: "port", type: .number), Profile.Variable(name: "tls", type: .boolean),
      Profile.Variable(name: "size", type: .choice, choices: ["small", "large"]),
      Profile.Variable(name: "host", required: true), Profile.Variable(name: "key", required: true, masked: true),
    ]
    let profile = Profile(
      metadata: Metadata(name: "stack@1.0.0", uid: "p", createdAt: .zero),
      spec: Profile.Spec(version: "1.0.0", distribution: "kubeadm", variables: variables))
    func codes(_ values: [String: String], masked: Set<String>? = ["key"]) -> [String] {
      VariableValidation.check(values, masked: masked, of: profile).map { "\($0.field ?? "") \($0.code)" }
    }
    #expect(codes(["port": "80", "tls": "true", "size": "large", "host": "a"]) == [])
    #expect(
      codes(["port": "080", "tls": "yes", "size": "huge", "host": "a"]) == [
        "spec.variables[port] InvalidValue", "spec.variables[size] InvalidValue", "spec.variables[tls] InvalidValue",
      ])
    #expect(
      codes(["key": "x", "other": "y"], masked: []) == [
        "spec.variables[key] MaskedValue", "spec.variables[other] UnknownVariable", "spec.variables[host] MissingValue",
      ])
    #expect(codes(["host": "a"], masked: []) == ["spec.variables[key] MissingValue"])
    #expect(codes(["host": "a"], masked: nil) == [])
  }

  @Test func `the images of a manifest are found however it is written`() {
    let text = """
      - image: registry.example/a:1
      containers: [{name: b, image: "registry.example/b:${vars.tag}"}, {"image": "registry.example/c:2", "name": "c"}]
      image:
        repository: none
      image: registry.example/d:${vars.unknown}
      """
    let spec = Profile.Spec(
      version: "1.0.0", distribution: "kubeadm",
      layers: [Profile.Layer(name: "web", kind: .addon, manifests: [Profile.File(path: "web.yaml", text: text)])])
    #expect(
      spec.images(values: ["tag": "3"]).all == ["registry.example/a:1", "registry.example/b:3", "registry.example/c:2"])
  }
}
