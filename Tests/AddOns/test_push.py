"""`content push` into the distribution project's registry, and patches of manifests."""

import base64
import json
import subprocess
import urllib.request

from harness import MANIFEST, digest, wait_until
from test_inputs import UserCase

INDEX = "application/vnd.oci.image.index.v1+json"
REGISTRY = "127.0.0.1:5000"
LOGIN = base64.b64encode(b"pusher:right").decode()


def get(path):
    headers = {"Accept": f"{INDEX}, {MANIFEST}", "Authorization": f"Basic {LOGIN}"}
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(urllib.request.Request(f"http://{REGISTRY}/v2/{path}", headers=headers)) as answer:
            return answer.read()
    except OSError:
        return None


class PushTests(UserCase):
    def start_registry(self):
        hashed = self.user.run("perl", "-e", "print crypt(q(right), q($2b$05$abcdefghijklmnopqrstuu))", errors=False)
        self.user.write("htpasswd", f"pusher:{hashed}\n")
        config = {
            "version": "0.1",
            "storage": {"filesystem": {"rootdirectory": str(self.user.home / "registry")}},
            "http": {"addr": REGISTRY},
            "auth": {"htpasswd": {"realm": "test", "path": "htpasswd"}},
        }
        self.user.write("registry.yml", json.dumps(config))
        quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
        registry = subprocess.Popen(["docker-registry", "serve", "registry.yml"], cwd=self.user.home, **quiet)
        self.addCleanup(registry.wait)
        self.addCleanup(registry.kill)
        wait_until("the registry", lambda: get(""))

    def test_images_and_the_agent_arrive_with_the_platforms_that_the_content_has(self):
        self.start_registry()
        manifest = self.mirror.manifest
        platforms = [
            {
                "mediaType": MANIFEST,
                "digest": digest(data),
                "size": len(data),
                "platform": {"os": "linux", "architecture": name},
            }
            for name, data in [("amd64", manifest), ("s390x", b"another")]
        ]
        index = json.dumps({"schemaVersion": 2, "mediaType": INDEX, "manifests": platforms}).encode()
        for version in ["2", digest(index)]:
            self.user.write(f"mirror/v2/registry.example/shop/till/manifests/{version}", index)
        images = ["nginx:1", "registry.example/shop/till:2", f"registry.example/shop/till@{digest(index)}"]
        self.easel("content", "pull", "--arch", "amd64", "--to", "stick", *[f"--image={image}" for image in images])
        push = ["content", "push", f"http://{REGISTRY}/k8s", "--from", "stick"]
        self.assertIn("log in with", self.easel(*push, status=1))
        self.user.write(".docker/config.json", json.dumps({"auths": {REGISTRY: {"auth": LOGIN}}}))
        self.assertIn("name the image by its tag", self.easel(*push, status=3))
        self.assertEqual(get("k8s/library/nginx/manifests/1"), manifest)
        self.assertEqual(json.loads(get("k8s/shop/till/manifests/2"))["manifests"], platforms[:1])
        [tag] = json.loads(get("k8s/easel/tags/list"))["tags"]
        layer = json.loads(get(f"k8s/easel/manifests/{tag}"))["layers"][0]["digest"]
        self.assertEqual(digest(get(f"k8s/easel/blobs/{layer}")), layer)


class PatchTests(UserCase):
    def test_a_patch_changes_a_manifest_by_address_and_must_match(self):
        self.easel("site", "init")
        pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: till}\nspec: {containers: [{name: till, image: till}]}\n"
        self.user.write("mirror/charts.example/till.yaml", pod)
        self.profile("patched", manifests=["https://charts.example/till.yaml"], patches="patches.yaml")
        self.user.write(
            "patched/patches.yaml", "kind: Pod\nspec: {containers: [{name: till, image: registry.example/till:2}]}\n"
        )
        self.easel("apply", "-f", "patched")
        wanted = json.loads(self.easel("content", "wanted", "--profile", "patched@1.0.0", errors=False))
        self.assertEqual(wanted["images"], ["registry.example/till:2"])
        self.replace("patched/patches.yaml", "Pod", "Job")
        self.assertIn("the patch for Job matches no object", self.easel("apply", "-f", "patched", status=None))
