"""What the tests of add-ons share: the program, a mirror on loopback, and the API servers of Tests/Lab/kube-test.sh."""

import contextlib
import hashlib
import http.server
import io
import json
import os
import re
import shutil
import ssl
import subprocess
import tarfile
import threading
import time
import urllib.error
import urllib.request
from pathlib import Path

PROGRAM = os.environ["EASEL"]
SERVERS = Path(os.environ["EASEL_TEST_KUBECONFIG"]).parent
DEFINITION = "/apis/easel.dev/v1/namespaces/easel-system/easelclusters/edge"
MANIFEST = "application/vnd.oci.image.manifest.v1+json"


def digest(data):
    return "sha256:" + hashlib.sha256(data).hexdigest()


def wait_until(what, probe, timeout=120, interval=0.1):
    deadline = time.monotonic() + timeout
    while not (result := probe()):
        if time.monotonic() > deadline:
            raise AssertionError(f"timeout: {what() if callable(what) else what}")
        time.sleep(interval)
    return result


def stand_in_image():
    """The blobs and the manifest of an image with one file."""
    layer = io.BytesIO()
    with tarfile.open(fileobj=layer, mode="w") as archive:
        archive.addfile(tarfile.TarInfo("program"))
    config = {
        "architecture": "amd64",
        "os": "linux",
        "rootfs": {"type": "layers", "diff_ids": [digest(layer.getvalue())]},
    }
    blobs = [json.dumps(config).encode(), layer.getvalue()]
    types = ["application/vnd.oci.image.config.v1+json", "application/vnd.oci.image.layer.v1.tar"]
    parts = [{"mediaType": t, "digest": digest(b), "size": len(b)} for t, b in zip(types, blobs, strict=True)]
    manifest = json.dumps({"schemaVersion": 2, "mediaType": MANIFEST, "config": parts[0], "layers": parts[1:]}).encode()
    return {digest(b): b for b in [*blobs, manifest]}, manifest


def helm_release():
    """The files of a release of Helm, whose program starts the installed one."""
    archive, script = io.BytesIO(), f'#!/bin/sh\nexec {shutil.which("helm")} "$@"\n'.encode()
    with tarfile.open(fileobj=archive, mode="w:gz") as files:
        entry = tarfile.TarInfo("linux-amd64/helm")
        entry.size, entry.mode = len(script), 0o755
        files.addfile(entry, io.BytesIO(script))
    name = "helm-v4.2.0-linux-amd64.tar.gz"
    return {name: archive.getvalue(), f"{name}.sha256sum": digest(archive.getvalue())[7:].encode()}


class Mirror(http.server.ThreadingHTTPServer):
    """Serves FOLDER/HOST/PATH. As a registry it is a stand-in: every tag is the same small image."""

    blobs, manifest = stand_in_image()
    blobs |= helm_release()

    def __init__(self, folder):
        super().__init__(("127.0.0.1", 0), MirrorHandler)
        self.folder, self.requests, self.login, self.missing = Path(folder), [], None, set()
        self.address = f"127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def images(self):
        found = (re.fullmatch(r"/v2/(.*)/manifests/(.*)", path) for path, _ in self.requests)
        return {f"{m[1]}{'@' if ':' in m[2] else ':'}{m[2]}" for m in found if m}


class MirrorHandler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        mirror, path = self.server, self.path.partition("?")[0]
        mirror.requests.append((path, self.rfile.read(int(self.headers.get("Content-Length", 0)))))
        file, last = mirror.folder / path.lstrip("/"), path.rpartition("/")[2]
        body = file.read_bytes() if file.is_file() else mirror.blobs.get(last)
        if body is None and "/manifests/" in path and ":" not in last:
            body = mirror.manifest
        status = 404 if body is None or any(name in path for name in mirror.missing) else 200
        if mirror.login not in (None, self.headers.get("Authorization")):
            status = 401
        body = body if status == 200 else b""
        self.send_response(status)
        self.send_header("Content-Type", MANIFEST if "/manifests/" in path else "application/octet-stream")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    do_HEAD = do_POST = do_GET

    def log_message(self, *_):
        pass


class User:
    """A home folder, in which the program runs with a mirror for some hosts."""

    def __init__(self, home, mirror, hosts):
        self.home = Path(home)
        self.environment = {k: v for k, v in os.environ.items() if not k.startswith(("XDG_", "HELM_"))} | {
            "HOME": str(home)
        }
        mirrors = {host: [f"http://{mirror.address}/{host}"] for host in [*hosts, "get.helm.sh"]}
        self.write(".config/easel/sources.yaml", json.dumps({"mirrors": mirrors, "tools": {"helm": "v4.2.0"}}))

    def write(self, name, text):
        (self.home / name).parent.mkdir(parents=True, exist_ok=True)
        (self.home / name).write_bytes(text if isinstance(text, bytes) else text.encode())

    def run(self, *words, status=0, stdin="", errors=True):
        """What it prints, with or without its errors. A status of None allows any."""
        done = subprocess.run(
            [*map(str, words)],
            cwd=self.home,
            env=self.environment,
            input=stdin,
            capture_output=True,
            text=True,
            check=False,
        )
        assert status in (None, done.returncode), f"{words}: {done.returncode}\n{done.stdout[-2000:]}{done.stderr}"
        return done.stdout + (done.stderr if errors else "")

    def easel(self, *words, **options):
        return self.run(PROGRAM, "--state", self.home / "site", *words, **options)

    def add_stand_ins(self, version, images=()):
        """Gives the site placeholders, which are enough for a plan: for Kubernetes, and for further images."""
        names = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy", "etcd", "coredns"]
        files = [("binary", name, []) for name in ["kubeadm", "kubelet", "kubectl", "crictl", "etcdctl"]]
        files += [("cni", name, []) for name in ["bridge", "host-local", "loopback", "portmap"]]
        files += [("image", name, [f"registry.k8s.io/{name}:{version}"]) for name in names]
        files += [("image", "pause", ["registry.k8s.io/pause:3.10.1"])]
        files += [("image", f"pinned-{digest(image.encode())[7:19]}", [image]) for image in images]
        items = []
        for role, name, references in files:
            self.write(f"stand-ins/{name}", name)
            item = {"path": name, "sha256": digest(name.encode())[7:], "size": len(name), "role": role, "name": name}
            items.append(item | {"version": version, "arch": "amd64", "images": references})
        self.write("stand-ins/content.json", json.dumps({"version": 2, "items": items}))
        self.easel("content", "add", "stand-ins")

    def plan(self, profile, version, status=0):
        """The plan for a new cluster on one host."""
        host = {"kind": "Host", "metadata": {"name": "n1"}, "spec": {"transport": "ssh", "address": "192.0.2.1"}}
        spec = {"profile": {"name": profile, "version": "1.0.0"}, "kubernetesVersion": version}
        cluster = {
            "kind": "Cluster",
            "metadata": {"name": "c"},
            "spec": spec | {"controlPlane": {"replicas": 1, "hosts": ["n1"]}},
        }
        text = "\n---\n".join(json.dumps({"apiVersion": "easel.internal/v1"} | each) for each in (host, cluster))
        return self.easel("plan", "-f", "-", "-o", "wide", stdin=text, status=status)

    def define(self, *folders, **fields):
        """Puts profiles into the first API server, as a site does, with further fields in the definition's spec."""
        text = self.easel("cluster-agent", "definition", "edge", *(f"--filename={f}" for f in folders), errors=False)
        if fields:
            *head, last, secret = text.split("\n---\n")
            objects = json.loads(last)
            objects["items"][-1]["spec"] |= fields
            text = "\n---\n".join([*head, json.dumps(objects), secret])
        apply = [
            "kubectl",
            "--context",
            "admin",
            "apply",
            "--server-side",
            "--force-conflicts",
            "--validate=false",
            "-f",
            "-",
        ]
        if Server().get(DEFINITION.rpartition("/")[0]) is None:
            self.run(*apply, stdin="\n---\n".join(text.split("\n---\n")[:2]))
            wait_until("the definition is served", lambda: Server().get(DEFINITION.rpartition("/")[0]))
        self.run(*apply, stdin=text)

    @contextlib.contextmanager
    def agent(self):
        with (self.home / "agent.log").open("w") as log:
            process = subprocess.Popen([PROGRAM, "cluster-agent", "run", "edge"], env=self.environment, stderr=log)
        try:
            yield process
        finally:
            process.terminate()
            process.wait()


def imported(plan):
    return set(re.findall(r"import-image-\S+ +Import (\S+)", plan))


class Server:
    """The agent's API server, or the one for kubectl and Helm."""

    def __init__(self, port=6443):
        self.address = f"https://127.0.0.1:{port}"
        self.context = ssl.create_default_context(cafile=SERVERS / "ca.crt")
        self.context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        self.context.load_cert_chain(SERVERS / "admin.crt", SERVERS / "admin.key")

    def send(self, method, path, body=None, patch_type="application/merge-patch+json"):
        """None if the object does not exist."""
        kind = patch_type if method == "PATCH" else "application/json"
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(self.address + path, data, {"Content-Type": kind}, method=method)
        try:
            with urllib.request.urlopen(request, context=self.context, timeout=60) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            with error:
                error.msg = error.read().decode()
            if error.code == 429:  # The cache of a new kind is not ready.
                time.sleep(0.2)
                return self.send(method, path, body, patch_type)
            if error.code != 404:
                raise
            return None

    def get(self, path):
        return self.send("GET", path)

    def add_ons(self):
        return {each["name"]: each for each in self.get(DEFINITION).get("status", {}).get("addOns", [])}

    def report_ready(self, group, kind, workload):
        metadata = workload["metadata"]
        if "easel.test/stuck" in metadata.get("annotations", {}):
            return
        is_broken = "/broken:" in workload["spec"]["template"]["spec"]["containers"][0].get("image", "")
        status = {"observedGeneration": metadata["generation"]}
        if kind == "jobs":
            now = metadata["creationTimestamp"]
            conditions = [{"type": t, "status": "True"} for t in ("SuccessCriteriaMet", "Complete")]
            status = {"succeeded": 1, "startTime": now, "completionTime": now, "conditions": conditions}
            if is_broken:
                conditions = [{"type": t, "status": "True"} for t in ("FailureTarget", "Failed")]
                status = {"failed": 1, "startTime": now, "conditions": conditions}
        elif kind == "daemonsets":
            names = ["desiredNumberScheduled", "currentNumberScheduled", "updatedNumberScheduled", "numberReady"]
            status |= dict.fromkeys([*names, "numberAvailable"], 1)
        else:
            names = ["replicas", "updatedReplicas", "readyReplicas", "availableReplicas"]
            status |= dict.fromkeys(names, workload["spec"].get("replicas", 1))
            if is_broken:
                status["conditions"] = [
                    {"type": "Progressing", "status": "False", "reason": "ProgressDeadlineExceeded"}
                ]
        first = next(iter(status))
        if workload.get("status", {}).get(first) != status[first]:
            path = f"/apis/{group}/v1/namespaces/{metadata['namespace']}/{kind}/{metadata['name']}/status"
            self.send("PATCH", path, {"status": status})

    @contextlib.contextmanager
    def simulated_pods(self):
        """Stands in for controllers and kubelets: no pod runs, and workloads with the image `broken` fail.

        One with the annotation `easel.test/stuck` gets no status. Polling would take a benchmark's processors.
        """

        def follow(group, kind, events):
            for event in (json.loads(line) for line in events if line.endswith(b"\n")):
                if event["type"] in ("ADDED", "MODIFIED"):
                    self.report_ready(group, kind, event["object"])

        login = ["--cacert", SERVERS / "ca.crt", "--cert", SERVERS / "admin.crt", "--key", SERVERS / "admin.key"]
        with contextlib.ExitStack() as stack:
            for kind in ("deployments", "daemonsets", "statefulsets", "jobs"):
                group = "batch" if kind == "jobs" else "apps"
                url = f"{self.address}/apis/{group}/v1/{kind}?watch=true&resourceVersion=0&timeoutSeconds=3600"
                command = ["curl", "-sSfN", "--retry", "9", "--user-agent", "pods", *login, url]
                watch = stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE))
                thread = threading.Thread(target=follow, args=(group, kind, watch.stdout))
                thread.start()
                stack.callback(thread.join)
                stack.callback(watch.terminate)
            yield


class AgentWrites:
    """What the agent has written from now on, but its lease, by the API server's audit log."""

    def __init__(self):
        self.log = Path(os.environ["EASEL_TEST_AUDIT"])
        self.start = self.log.stat().st_size

    def __call__(self):
        with self.log.open() as log:
            log.seek(self.start)
            events = [
                json.loads(line)
                for line in log
                if line.startswith("{") and line.endswith("\n") and "easel-agent" in line
            ]
        writes = [e for e in events if "impersonatedUser" in e and e["verb"] in ("create", "update", "patch", "delete")]
        return [f"{e['verb']} {e['requestURI'].partition('?')[0]}" for e in writes if "/leases" not in e["requestURI"]]


@contextlib.contextmanager
def role_aggregation():
    """Kubernetes' own controller for aggregated cluster roles, on the agent's API server."""
    config = json.loads(
        subprocess.check_output(["kubectl", "config", "view", "--flatten", "--minify", "--context=admin", "-ojson"])
    )
    (SERVERS / "controller.json").write_text(json.dumps(config))
    options = ["--controllers=clusterrole-aggregation-controller", "--leader-elect=false", "--secure-port=0"]
    command = ["kube-controller-manager", f"--kubeconfig={SERVERS}/controller.json", *options]
    process = subprocess.Popen(command, stderr=subprocess.DEVNULL)
    try:
        yield
    finally:
        process.terminate()
        process.wait()
