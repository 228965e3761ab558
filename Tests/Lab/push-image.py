#!/usr/bin/env python3
"""push-image.py REGISTRY NAME:TAG ROOTDIR ENTRYPOINT...: pushes a one-layer image for this architecture, below an index as upstream's have.

With the variable ADDED_ARCH, the image is for that architecture, and is added to the index that the tag has."""
import hashlib, json, os, subprocess, sys, urllib.request

registry, name, root, *entrypoint = sys.argv[1:]
repository, tag = name.rsplit(":", 1)
added = os.environ.get("ADDED_ARCH")
arch = added or subprocess.run(["dpkg", "--print-architecture"], stdout=subprocess.PIPE, text=True, check=True).stdout.strip()
layer = subprocess.run(["tar", "--numeric-owner", "--owner=0", "--group=0", "--mtime=@0", "--sort=name", "-C", root, "-cf", "-", "."],
                       stdout=subprocess.PIPE, check=True).stdout

def digest(data): return "sha256:" + hashlib.sha256(data).hexdigest()
def descriptor(kind, data): return {"mediaType": f"application/vnd.oci.image.{kind}", "digest": digest(data), "size": len(data)}
def send(method, url, data=b"", kind="application/octet-stream"):
    return urllib.request.urlopen(urllib.request.Request(url, data, {"Content-Type": kind}, method=method)).headers

def push_blob(data):
    place = send("POST", f"{registry}/v2/{repository}/blobs/uploads/")["Location"]
    send("PUT", f"{place}&digest={digest(data)}", data)

def push_manifest(version, kind, manifest):
    data = json.dumps({"schemaVersion": 2, "mediaType": f"application/vnd.oci.image.{kind}"} | manifest).encode()
    send("PUT", f"{registry}/v2/{repository}/manifests/{version or digest(data)}", data, f"application/vnd.oci.image.{kind}")
    return descriptor(kind, data)

config = json.dumps({"architecture": arch, "os": "linux", "rootfs": {"type": "layers", "diff_ids": [digest(layer)]},
                     "config": {"Entrypoint": entrypoint, "Env": ["PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"]}}).encode()
push_blob(layer)
push_blob(config)
image = push_manifest(None, "manifest.v1+json", {"config": descriptor("config.v1+json", config), "layers": [descriptor("layer.v1.tar", layer)]})
index = urllib.request.Request(f"{registry}/v2/{repository}/manifests/{tag}", headers={"Accept": "application/vnd.oci.image.index.v1+json"})
others = json.load(urllib.request.urlopen(index))["manifests"] if added else []
push_manifest(tag, "index.v1+json", {"manifests": others + [image | {"platform": {"architecture": arch, "os": "linux"}}]})
