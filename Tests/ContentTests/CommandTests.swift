import EaselModel
import EaselPlans
import EaselProcess
import FoundationEssentials
import Glibc
import Testing
import TestServers

@testable import EaselContent

/// What a person types, from the stick to the site.
@Suite struct ContentCommandTests {
  private let folder = TestFolder()

  private static let program: String = {
    var buffer = [CChar](repeating: 0, count: 4096)
    let count = readlink("/proc/self/exe", &buffer, buffer.count - 1)
    let own = String(decoding: buffer[..<max(0, count)].map { UInt8(bitPattern: $0) }, as: UTF8.self)
    return own.split(separator: "/").dropLast().reduce("") { "\($0)/\($1)" } + "/easel"
  }()

  /// Runs easel in the folder; its state directory is `state`.
  private func easel(_ words: String, status: Int32 = 0, environment: String = "") throws -> String {
    let command =
      "\(environment) HOME='\(folder.path)' \(Self.program) --state state \(words) </dev/null >out 2>err; echo $?"
    let ended = String(decoding: try folder.run("env -u XDG_CONFIG_HOME \(command)"), as: UTF8.self).trimmed
    let (output, errors) = (try text("out"), try text("err"))
    #expect(ended == "\(status)", "easel \(words): \(output)\(errors)")
    return output + errors
  }

  private func text(_ name: String) throws -> String {
    String(decoding: try Data(contentsOf: URL(filePath: "\(folder.path)/\(name)")), as: UTF8.self)
  }

  private func put(_ name: String, _ text: String) throws {
    try Data(text.utf8).write(to: URL(filePath: "\(folder.path)/\(name)"))
  }

  private func waitUntilBlocked(_ operation: String) throws {
    for _ in 0..<180 {
      if try easel("get operation \(operation)").contains("Blocked") { return }
      sleep(1)
    }
    Issue.record("\(operation) was not blocked after three minutes")
  }

  @Test func `signed content brings a site a minor that its Easel does not know`() throws {
    let next = KubernetesMinor.newest.number + 1
    let upstream = try Upstream(releases: ["v1.\(next).0"], newest: [:], architectures: ["amd64"])
    try put("sources.yaml", upstream.sourcesText)
    var table = try JSON(parsing: VersionTable.builtIn.bytes)
    (table["revision"], table["minors"]) = (9000, .array((table.minors.array ?? []) + [["minor": .int(next)]]))
    try put("table.json", "\u{feff}" + table.text)
    let (pull, create) = (
      "content pull v1.\(next).0 --sources sources.yaml --arch amd64",
      "create cluster edge --version v1.\(next).0 --dry-run"
    )
    #expect(try easel("\(pull) --to plain").contains("only with --allow-untested"))
    #expect(try !easel("\(pull) --to stick --version-table table.json").contains("warning"))
    for words in [
      "site init", "content keygen key --no-password", "content trust add key.pub", "content sign --key key stick",
    ] { _ = try easel(words) }
    #expect(try easel(create, status: 3).contains("is not supported"))
    _ = try easel("content add stick")
    #expect(try !easel(create).contains("does not know"))
  }

  @Test func `content is pulled, signed, carried to a site and taken there`() throws {
    let upstream = try Upstream()
    try folder.run("mkdir -p .config/easel")
    try put(".config/easel/sources.yaml", upstream.sourcesText)
    let pulled = try easel("content pull v1.35 --to stick --arch amd64")
    #expect(pulled.contains("v1.35.6 in ") && pulled.contains("kubelet v1.35.6 amd64"))
    _ = try easel("content keygen key --no-password")
    _ = try easel("content sign stick --key key")
    #expect(try easel("content verify stick --key key.pub").contains("match their digests"))

    _ = try easel("site init")
    _ = try easel("content trust add key.pub --name alice")
    #expect(try easel("content add stick").contains("signed by alice"))
    #expect(folder.files("state/content").contains("content.json"))
    #expect(try easel("content list").contains("v1.35.6"))
    #expect(try easel("doctor", status: 0).contains("Kubernetes v1.35.6"))
    #expect(try easel("content pull v1.35 --arch amd64", status: 3).contains("content trust allow"))
    let wanted = try easel("content wanted --version v1.35 --arch amd64")
    try put("wanted.json", wanted)
    #expect(try easel("content pull --for wanted.json --to other").contains("0 files fetched"))

    try put("stick/content.json", try text("stick/content.json") + " ")
    #expect(try easel("content add stick", status: 3).contains("changed after it was signed"))
  }

  @Test func `a site without a network gets exactly the difference, by five lines`() throws {
    let upstream = try Upstream(
      releases: ["v1.35.6", "v1.36.1"], newest: [35: "v1.35.6", 36: "v1.36.1"], architectures: ["amd64"])
    try folder.run("mkdir -p .config/easel")
    try put(".config/easel/sources.yaml", upstream.sourcesText)
    _ = try easel("site init")
    _ = try easel("content pull v1.35 --to stick")
    _ = try easel("content add stick")
    try folder.run("rm -r stick")
    upstream.server.forgetRequests()
    try put("wanted.json", try easel("content wanted --version v1.36"))
    #expect(upstream.server.requests.isEmpty)
    _ = try easel("content pull --for wanted.json --to stick")
    #expect(!folder.files("stick").contains { $0.contains("containerd") || $0.contains("coredns") })
    #expect(try easel("content add stick").contains("v1.36.1 amd64 in"))
    #expect(try easel("content verify").contains("match their digests"))
    #expect(try easel("versions").trimmed == "v1.35.6\nv1.36.1")
  }

  @Test func `the images of a profile are pulled with the rest`() throws {
    let upstream = try Upstream(architectures: ["amd64"])
    let image = "registry.k8s.io/e2e-test-images/busybox:1.29-4"
    try upstream.image(ImageReference(image), ["amd64"])
    try put("sources.yaml", upstream.sourcesText)
    let example = "/" + #filePath.split(separator: "/").dropLast(3).joined(separator: "/") + "/examples/edge-stack"
    let words = "content pull v1.35 --to stick --arch amd64 --sources sources.yaml"
    #expect(try easel("\(words) --profile '\(example)'").contains("busybox"))
    let list = try easel("content list stick")
    #expect(list.contains("busybox") && list.contains("helm v4.3.2 amd64"))
    #expect(try easel("\(words) --profile stick", status: 4).contains("no profile.yaml"))
  }

  @Test func `an operation with charts fetches helm, where the site has none`() throws {
    guard findProgram("helm") == nil else { return }
    let upstream = try Upstream(architectures: ["amd64"])
    try upstream.image(ImageReference("registry.k8s.io/e2e-test-images/busybox:1.29-4"), ["amd64"])
    try folder.run("mkdir -p .config/easel")
    try put(".config/easel/sources.yaml", upstream.sourcesText)
    _ = try easel("site init")
    _ = try easel("content pull v1.35 --arch amd64")
    let example = "/" + #filePath.split(separator: "/").dropLast(3).joined(separator: "/") + "/examples/edge-stack"
    // Otherwise the import would fetch helm.
    _ = try easel("site set --downloads forbid")
    _ = try easel("apply -f '\(example)' --yes")
    let create = "create cluster edge --version v1.35.6 --profile edge-stack --set-file password=err"
    #expect(try easel("\(create) --dry-run", status: 3).contains("content pull --profile PROFILE --to DIR"))
    _ = try easel("site set --downloads ask")
    let plan = try easel("\(create) --dry-run")
    #expect(plan.contains("helm for amd64: about ") && !plan.contains("Kubernetes v1.35.6 for amd64"), "\(plan)")
    _ = try easel("content pull --profile '\(example)' --arch amd64")
    #expect(try !easel("\(create) --dry-run").contains("helm for amd64"))
  }

  @Test func `an operation fetches what the site lacks before anything else, and says so before`() throws {
    let upstream = try Upstream(architectures: ["amd64"])
    try folder.run("mkdir -p .config/easel")
    try put(".config/easel/sources.yaml", upstream.sourcesText)
    _ = try easel("site init")
    _ = try easel("site set --downloads forbid")
    let refused = try easel("create cluster edge --version v1.35 --dry-run", status: 3)
    #expect(refused.contains("content pull v1.35 --to DIR") && upstream.server.requests.isEmpty)
    _ = try easel("site set --downloads ask")
    let plan = try easel("create cluster edge --version v1.35 --dry-run")
    #expect(plan.contains("Kubernetes v1.35.6 for amd64: about ") && plan.contains(" from 127.0.0.1"), "\(plan)")
    #expect(!folder.files("state/content").contains("content.json"))

    let kubelet = "/dl.k8s.io/release/v1.35.6/bin/linux/amd64/kubelet"
    upstream.server.spoil(kubelet, .none, .cut(after: 20_000), .wrongByte, .status(503))
    _ = try easel("create cluster edge --version v1.35 --yes")
    defer { _ = try? easel("abort create-edge-1 --yes --wait") }
    // There are no hosts: what comes before them is done all the same.
    try waitUntilBlocked("create-edge-1")
    #expect(try easel("describe operation create-edge-1").contains("Fetch content"))
    #expect(try easel("content verify").contains("match their digests"))
    #expect(try !easel("create cluster other --dry-run").contains("Downloads"))
  }

  @Test func `an operation fetches the images of add-ons, and goes on without those that it cannot get`() throws {
    let upstream = try Upstream(architectures: ["amd64"])
    try upstream.image(ImageReference("registry.k8s.io/till:1"), ["amd64"])
    try folder.run("mkdir -p .config/easel shop")
    try put(".config/easel/sources.yaml", upstream.sourcesText)
    try put(
      "shop/profile.yaml",
      """
      apiVersion: easel.internal/v1
      kind: Profile
      metadata: {name: shop}
      spec:
        version: 1.0.0
        layers:
          - name: till
            kind: addon
            version: 1.0.0
            manifests: [till.yaml]
            images: [registry.k8s.io/till:1, registry.k8s.io/private:1]
      """)
    try put("shop/till.yaml", "{apiVersion: v1, kind: Namespace, metadata: {name: till}}")
    _ = try easel("site init")
    _ = try easel("apply -f shop --yes")
    let create = "create cluster edge --version v1.35 --profile shop"
    let plan = try easel("\(create) --dry-run")
    #expect(plan.contains("images for amd64: registry.k8s.io/private:1, registry.k8s.io/till:1"), "\(plan)")
    #expect(!plan.contains("not in the site's content"), "\(plan)")

    _ = try easel("\(create) --yes")
    defer { _ = try? easel("abort create-edge-1 --yes --wait") }
    try waitUntilBlocked("create-edge-1")
    #expect(try easel("content list").contains("till"))
    #expect(try easel("logs create-edge-1").contains("registry.k8s.io/private:1 was not fetched"))
  }

  @Test func `a pull that is killed leaves a good folder and goes on`() async throws {
    let upstream = try Upstream()
    try put("sources.yaml", upstream.sourcesText)
    let kubelet = "/dl.k8s.io/release/v1.35.6/bin/linux/amd64/kubelet"
    // Its length, half of it, and then nothing.
    upstream.server.spoil(kubelet, .none, .cut(after: 25_000), .silence)
    let words = ["content", "pull", "v1.35.6", "--to", folder.path + "/stick", "--arch", "amd64"]
    let child = try ChildProcess(
      ChildProcess.Launch([Self.program] + words + ["--sources", folder.path + "/sources.yaml"]))
    // Blocks: where all tests run at once, a task that sleeps may wake after the pull has given up.
    var hasStalled: Bool { upstream.server.requests.count { $0.path == kubelet } >= 3 }
    let deadline = ContinuousClock.now + .seconds(300)
    while !hasStalled, ContinuousClock.now < deadline { usleep(5_000) }
    child.signal(SIGKILL)
    try #require(hasStalled, "the pull never resumed the download")
    #expect(await child.wait() == .signalled(SIGKILL))
    if let directory = try? ContentDirectory(path: folder.path + "/stick") {
      #expect(directory.present == directory.index.items)
    }
    #expect(try easel("content pull v1.35.6 --to stick --arch amd64 --sources sources.yaml").contains("v1.35.6 in"))
    #expect(upstream.server.requests.last { $0.path == kubelet }?.start == 25_000)
    #expect(try easel("content verify stick").contains("match their digests"))
  }

  @Test func `a proxy from the environment is asked, and nobody else`() throws {
    let upstream = try Upstream()
    // A name that no resolver knows: only the proxy can answer for it.
    let sources = upstream.sourcesText.replacing(upstream.server.address, with: "http://nowhere.invalid")
    try put("sources.yaml", sources)
    let proxy = try TestServer { request in
      var request = request
      request.path = String(request.path.dropFirst("/nowhere.invalid".count))
      return upstream.answer(request)
    }
    _ = try easel(
      "content pull v1.35 --to stick --arch amd64 --sources sources.yaml",
      environment: "http_proxy=\(proxy.address) no_proxy= NO_PROXY=")
    #expect(upstream.server.requests.isEmpty && !proxy.requests.isEmpty)
  }

  @Test(arguments: [
    ("content pull", "needs a version"), ("content pull 135", "use a version such as v1.35"),
    ("content pull v1.35 --from v1.34", "--to-version"),
    ("content add nothing", "there is no content.json"), ("content sign", "--key FILE"),
    ("content remove v9", "no content.json"),
  ])
  func `a wrong command says what would be right`(words: String, advice: String) throws {
    let status: Int32 = words.contains("add") || words.contains("remove") ? 4 : 2
    #expect(try easel(words, status: status).contains(advice))
  }
}
