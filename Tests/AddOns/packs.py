"""packs.py check|bench|growth MIRROR [PACK...]: packs with their projects' own files, on real API servers."""

import base64
import contextlib
import json
import os
import re
import sys
import tempfile
import time
from pathlib import Path

from harness import PROGRAM, AgentWrites, Mirror, Server, User, imported, role_aggregation, wait_until

QUIET_SECONDS = int(os.environ.get("QUIET_SECONDS", "300"))
REGISTRIES = ["docker.io", "ecr-public.aws.com", "ghcr.io", "public.ecr.aws", "quay.io", "registry.k8s.io"]
REGISTRIES += ["gcr.io", "mcr.microsoft.com"]
LARGE = ["cilium", "longhorn", "cert-manager", "kube-prometheus-stack", "argo-cd"]
VARIABLES = {"${vars.cluster.podCIDR}": "10.244.0.0/16", "${vars.cluster.name}": "edge"}


class Pack:
    def __init__(self, user, mirror, name):
        self.user, self.mirror, self.name = user, mirror, name
        self.fields = json.loads(user.easel("get", "packs", name, "-o", "json"))
        self.version = self.newest_in_mirror()
        self.fields |= self.fields.get("differences", {}).get(self.version, {})
        self.namespace = self.fields.get("namespace", "default")
        # Unpatched, an object may be invalid, or of a kind that the server lacks.
        self.status = None if self.patched_kinds() else 0
        user.easel("create", "profile", name, "--pack", f"{name}@{self.version}")

    def newest_in_mirror(self):
        """The mirror need not have every version that a pack knows."""
        paths = [str(path.relative_to(self.mirror.folder)) for path in self.mirror.folder.rglob("*")]
        chart = self.fields.get("chart", "").rpartition("/")[2]
        project = self.fields.get("manifests", [""])[0].removeprefix("https://").partition("{version}")[0]
        own = [path for path in paths if (chart or project) in path]
        versions = self.fields["versions"]
        return next((version for version in versions if any(version in path for path in own)), versions[0])

    def text(self, field):
        text = self.fields.get(field, "")
        for variable, value in VARIABLES.items():
            text = text.replace(variable, value)
        return text

    def kubectl(self, context, *words, **options):
        return self.user.run("kubectl", "--context", context, *words, errors=False, **options)

    def helm(self, *words, **options):
        return self.user.run(
            "helm", "--kube-context", "target", "--namespace", self.namespace, *words, errors=False, **options
        )

    def chart(self):
        if "repository" in self.fields:
            folder = self.mirror.folder / self.fields["repository"].removeprefix("https://")
            return [folder / f"{self.fields['chart']}-{self.version}.tgz"]
        return [
            self.fields["chart"].replace("oci://", f"oci://{self.mirror.address}/"),
            "--version",
            self.version,
            "--plain-http",
        ]

    def manifests(self):
        paths = [
            url.removeprefix("https://").replace("{version}", self.version) for url in self.fields.get("manifests", [])
        ]
        own = [self.text("objects")] if re.search(r"(?m)^\w", self.text("objects")) else []
        return [(self.mirror.folder / path).read_text() for path in paths] + own

    def install_by_hand(self):
        if "chart" in self.fields:
            self.helm(
                "install", self.name, *self.chart(), "--create-namespace", "--values", "-", stdin=self.text("values")
            )
        elif self.namespace not in ("default", "kube-system"):
            self.kubectl("target", "create", "namespace", self.namespace)
        for text in self.manifests():
            with self.default_namespace("target"):
                self.kubectl("target", "apply", "--server-side", "-f", "-", stdin=text, status=self.status)

    @contextlib.contextmanager
    def default_namespace(self, context):
        """With --namespace instead, kubectl would refuse the objects that name another one."""
        self.kubectl(context, "config", "set-context", context, "--namespace", self.namespace)
        yield
        self.kubectl(context, "config", "set-context", context, "--namespace", "default")

    def patched_kinds(self):
        return set(re.findall(r"(?m)^kind: (\w+)", self.text("patches")))

    def objects(self, context):
        """What a server has of the objects that Helm and kubectl were given."""
        texts = self.manifests()
        if "chart" in self.fields:
            texts += [self.helm("get", "manifest", self.name), self.helm("show", "crds", *self.chart())]
        text = "\n---\n".join(re.sub(r"(?m)^(Pulled|Digest): .*", "", each) for each in texts)
        with self.default_namespace(context):
            words = ["get", "--ignore-not-found", "-o", "json", "-f", "-"]
            found = json.loads(self.kubectl(context, *words, stdin=text, status=self.status))["items"]
        return {(each["kind"], each["metadata"].get("namespace"), each["metadata"]["name"]): each for each in found}

    def imports(self):
        """The images of the plan for a site that cannot download, after a pull from the stand-in registry."""
        easel = self.user.easel
        easel("apply", "-f", self.name)
        self.mirror.requests.clear()
        pulled = easel("content", "pull", "--profile", self.name, "--to", "stick", status=None)
        for line in pulled.splitlines():
            assert not line.startswith("warning"), line
        wanted = json.loads(easel("content", "wanted", "--profile", self.name, errors=False)).get("images", [])
        # A stand-in cannot have upstream's digest: such an image must be requested, and gets a placeholder.
        pinned = [image for image in wanted if "@" in image]
        assert {re.sub(r":[^:/]+@", "@", image) for image in pinned} <= self.mirror.images(), pinned
        self.user.add_stand_ins("v1.35.2", pinned)
        easel("content", "add", "stick")
        easel("site", "set", "--downloads", "forbid")
        plan = self.user.plan(self.name, "v1.35.2")
        easel("site", "set", "--downloads", "ask")
        return imported(plan)


def comparable(value, key=""):
    """Without what a server assigns, what a chart generates, and the marks of Easel and kubectl."""
    if isinstance(value, list):
        return [comparable(each) for each in value]
    if not isinstance(value, dict):
        return value
    if value.get("kind") == "Secret" and "data" in value:
        value = value | {"data": sorted(value["data"])}
    if "start.ps1" in value:
        # It ends its template, and so differs by the last newline (docs/reference/profiles.md).
        value = value | {"start.ps1": value["start.ps1"].rstrip("\n")}
    if "aggregationRule" in value:
        value = value | {"rules": None}
    left_out = {
        "controller-uid",
        "batch.kubernetes.io/controller-uid",
        "clusterIP",
        "clusterIPs",
        "nodePort",
        "caBundle",
        "helm.sh/resource-policy",
        "checksum/secret",
    }
    left_out |= (
        {"uid", "resourceVersion", "creationTimestamp", "generation", "managedFields"} if key == "metadata" else set()
    )
    left_out |= {"status"} if "apiVersion" in value else set()
    kept = {k: comparable(v, k) for k, v in value.items() if k not in left_out and not k.startswith("easel.dev/")}
    return {k: v for k, v in kept.items() if v != {} or k not in ("labels", "annotations")}


def differences(one, other, path):
    if isinstance(one, dict) and isinstance(other, dict):
        return [
            each for key in sorted(one | other) for each in differences(one.get(key), other.get(key), f"{path}.{key}")
        ]
    return [] if one == other else [f"{path}: {str(one)[:200]} instead of {str(other)[:200]}"]


def container_images(value):
    """As containerd names them."""
    if isinstance(value, list):
        return {image for each in value for image in container_images(each)}
    if not isinstance(value, dict) or value.get("kind") == "CustomResourceDefinition":
        return set()
    images = container_images(list(value.values()))
    for name in [value["image"]] if isinstance(value.get("image"), str) else []:
        name = name if re.match(r"[^/]*[.:][^/]*/", name) else f"docker.io/{name}"
        name = re.sub(r"^docker.io/([^/]*)$", r"docker.io/library/\1", name)
        images.add(re.sub(r":[^:/]+@", "@", name) if ":" in name else f"{name}:latest")
    return images


def installed(user, names):
    """Whether each is healthy, or only waits for what needs a running pod."""
    states = Server().add_ons()
    waits = r"APIService/|Installation/|.*no pod serves"
    found = [states.get(name, {}) for name in names]
    assert not any(each.get("phase") == "Failed" for each in found), (states, (user.home / "agent.log").read_text())
    return all(each.get("phase") == "Healthy" or re.match(waits, each.get("message", "")) for each in found)


def without_waiting(user, name):
    """As Helm without --wait: the next layer starts when this one is applied."""
    path = user.home / name / "profile.yaml"
    path.write_text(re.sub(rf"(?m)^( *)- name: {name}$", r"\g<0>\n\1  waitsForHealth: false", path.read_text()))


def check_calico(pack):
    """A node's address must not be the shared one of the control planes."""
    path = "jsonpath={..containers[0].env[?(@.name=='IP_AUTODETECTION_METHOD')].value}"
    method = pack.kubectl("admin", "-n", "kube-system", "get", "daemonset", "calico-node", "-o", path)
    assert method == "kubernetes-internal-ip", method


def check_gcp(pack):
    """It acts as this account when it creates a load balancer. kubectl fails if the answer is no."""
    account = "--as=system:serviceaccount:kube-system:cloud-provider"
    for request in ["patch services --subresource=status -A", "create events -A", "create configmaps -n kube-system"]:
        pack.kubectl("admin", "auth", "can-i", account, *request.split())


# What a pack adds to its project's files has no counterpart to be compared with.
ADDITIONS = {"calico": check_calico, "cloud-provider-gcp": check_gcp}


def check(user, packs):
    user.easel("site", "init")
    imports = {pack.name: pack.imports() for pack in packs}
    names = [pack.name for pack in packs]
    for name in names:
        without_waiting(user, name)
    user.define(*names)
    problems = []
    with role_aggregation(), user.agent():
        for pack in packs:
            pack.install_by_hand()
        wait_until(Server().add_ons, lambda: installed(user, names), 900)
        for pack in packs:
            if pack.name in ADDITIONS:
                ADDITIONS[pack.name](pack)
            expected, found = pack.objects("target"), pack.objects("admin")
            # kubectl has no such patches: their results must only be accepted, and have their images imported.
            expected = {key: each for key, each in expected.items() if key[0] not in pack.patched_kinds()}
            expected |= {key: each for key, each in found.items() if key[0] in pack.patched_kinds()}
            for key, each in expected.items():
                problems += differences(comparable(found[key]), comparable(each), f"{pack.name} {key}")
            images = container_images(list(expected.values()))
            problems += [f"{pack.name}: {image} is not imported" for image in images - imports[pack.name]]
            extra = [
                image
                for image in imports[pack.name]
                if not re.match(r"registry.k8s.io/(kube-[apcs][a-z-]*|etcd|coredns):v1.35.2|.*pause:|.*easel", image)
            ]
            state = Server().add_ons()[pack.name]
            print(
                f"{pack.name} {pack.version}:",
                f"{len(expected)} objects, {len(images)} images in them, {len(extra)} imported;",
                state["phase"],
                flush=True,
            )
        writes, before = AgentWrites(), Server().add_ons()
        time.sleep(QUIET_SECONDS)
        problems += [f"while nothing changed: {write}" for write in writes()]
        problems += differences(Server().add_ons(), before, "the state of")
    print("\n".join(problems) or f"equal objects, every image imported, no write in {QUIET_SECONDS} s; no pod ran")
    return not problems


def timed(work):
    start = time.monotonic()
    work()
    return time.monotonic() - start


def applied(name):
    """Whether the agent has recorded a layer as installed."""
    secret = Server().get(f"/api/v1/namespaces/easel-system/secrets/addon-{name}")
    return secret and "digest" in json.loads(base64.b64decode(secret["data"]["inventory"]))


def install(user, names):
    """The seconds until the agent has applied profiles, those until it reports their health, and its most MiB."""
    user.define(*names)
    with user.agent() as agent:
        seconds = timed(lambda: wait_until(Server().add_ons, lambda: all(map(applied, names)), 900, interval=0.3))
        reported = seconds + timed(lambda: wait_until(Server().add_ons, lambda: installed(user, names), 900))
        memory = int(re.search(r"VmHWM:\s*(\d+)", Path(f"/proc/{agent.pid}/status").read_text())[1]) / 1024
        return seconds, reported, memory


def bench(user, packs):
    user.easel("site", "init", "--simulated", "1")
    for pack in packs:
        without_waiting(user, pack.name)
    reading = timed(lambda: user.easel("apply", *(f"--filename={pack.name}" for pack in packs)))
    by_hand = timed(lambda: [pack.install_by_hand() for pack in packs])
    seconds, reported, memory = install(user, [pack.name for pack in packs])
    print(
        f"{len(packs)} packs: agent {seconds:.1f} s, with health {reported:.1f} s, {memory:.0f} MiB;",
        f"helm {by_hand:.1f} s; {seconds / by_hand:.2f}; easel apply {reading:.1f} s",
    )
    return True


def growth(user):
    user.easel("site", "init", "--simulated", "1")
    for count in (100, 1000):
        hosts = [f"{{transport: simulated, address: 198.19.{n // 250}.{n % 250 + 1}}}" for n in range(count)]
        head = "---\n{apiVersion: easel.internal/v1, kind: Host, metadata: {name: h%d}, spec: %s}\n"
        user.write("hosts.yaml", "".join(head % each for each in enumerate(hosts)))
        print(f"plan of {count} hosts: {timed(lambda: user.easel('plan', '-f', 'hosts.yaml')):.2f} s", flush=True)
    for count in (128, 1280):
        name, head = f"p{count}", "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: p%d-%d}\ndata:\n  list: |\n"
        texts = [
            head % (count, n) + "".join(f"    {os.urandom(8).hex()} costs a coin\n" for _ in range(1470))
            for n in range(count)
        ]
        user.write(f"{name}/objects.yaml", "".join(texts))
        layer = f"{{name: {name}, kind: addon, version: 1.0.0, manifests: [objects.yaml]}}"
        head = f"apiVersion: easel.internal/v1\nkind: Profile\nmetadata: {{name: {name}}}\n"
        user.write(f"{name}/profile.yaml", f"{head}spec: {{version: 1.0.0, layers: [{layer}]}}")
        reading = timed(lambda name=name: user.easel("apply", "-f", name))
        _, seconds, memory = install(user, [name])
        print(
            f"{sum(map(len, texts)) / 1e6:.1f} MB:",
            f"easel apply {reading:.1f} s, agent {seconds:.1f} s, {memory:.0f} MiB",
            flush=True,
        )
    return True


def main(mode, folder, *names):
    mirror = Mirror(folder)
    with tempfile.TemporaryDirectory() as home, contextlib.ExitStack() as pods:
        user = User(home, mirror, [path.name for path in mirror.folder.iterdir()] + REGISTRIES)
        (user.home / ".config/easel/packs").symlink_to(mirror.folder / "packs")
        if mode == "growth":
            return growth(user)
        for port in (6443, 6444):
            pods.enter_context(Server(port).simulated_pods())
        shipped = [line.removeprefix("pack/") for line in user.run(PROGRAM, "get", "packs", "-o", "name").split()]
        # Packs that have the same objects as others are checked apart.
        # MetalLB's addresses need its webhook, and so its pods: the group `edge` has them.
        apart = "calico-operator|traefik-on-nodes|metallb-addresses|^cloud-provider-|-csi$"
        together = [name for name in shipped if not re.search(apart, name)]
        names = names or (LARGE if mode == "bench" else together)
        return {"check": check, "bench": bench}[mode](user, [Pack(user, mirror, name) for name in names])


if __name__ == "__main__":
    sys.exit(0 if main(*sys.argv[1:]) else 1)
