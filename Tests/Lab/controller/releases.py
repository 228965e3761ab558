"""releases.py PROGRAMS ENVIRONMENT: serves the providers' files on port 81, as GitHub would, under any version."""
import hashlib
import json
import re
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

programs, environment = Path(sys.argv[1]), sys.argv[2]
PROVIDERS = {
    "core": "cluster-api", "bootstrap": "bootstrap-kubeadm", "control-plane": "control-plane-kubeadm",
    "infrastructure": f"infrastructure-{environment}"}


def components(name: str) -> str:
    """With the lab's images. The proxy in front of the metrics is not needed."""
    text = (programs / name / "components.yaml").read_text()
    text = re.sub(r"(?m)^ {6}- args:\n {8}- --secure-listen-address.*\n( {8}.*\n)*", "", text)
    text = re.sub(r"(?m)^( {8}image: )\S+$", rf"\1gcr.io/lab/{name}:1", text)
    return text.replace("imagePullPolicy: Always", "imagePullPolicy: IfNotPresent")


files = {f"{kind}-components.yaml": components(name) for kind, name in PROVIDERS.items()}
files["cert-manager.yaml"] = Path(__file__).with_name("cert-manager.yaml").read_text()
files["metadata.yaml"] = json.dumps({"releaseSeries": [
    {"major": major, "minor": minor, "contract": "v1beta2"} for major in range(2) for minor in range(50)]})
release = json.dumps({"assets": [
    {"name": name, "digest": f"sha256:{hashlib.sha256(text.encode()).hexdigest()}"} for name, text in files.items()]})


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        body = (release if "/tags/" in self.path else files.get(self.path.rpartition("/")[2], "")).encode()
        self.send_response(200 if body else 404)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(body)

    do_HEAD = do_GET


ThreadingHTTPServer(("", 81), Handler).serve_forever()
