#!/usr/bin/env python3
"""Stand-in for the parts of OpenStack, Azure, Google Cloud, Nutanix and MAAS that Easel asks: clouds.py CERTIFICATE KEY.

OpenStack's Nova, Glance and Neutron are on port 5002, and take the tokens of the Keystone on port 5000. Azure and Google Cloud are on port
443 of two addresses, under their real names; the service account's key is that of the certificate. Prism Central is on port 9440, MAAS on
5240. Everything that they answer is made up.
"""
import base64
import json
import ssl
import subprocess
import sys
import tempfile
import urllib.parse
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread


def named(*names):
    return [{"name": name} for name in names]


def nutanix(kind):
    services = {"PC": ["PRISM_CENTRAL"], "PE1": ["AOS"]}
    versions = {"PC": "pc.2024.3", "PE1": "7.5.1"}
    names = {"cluster": ["PC", "PE1"], "subnet": ["vlan0"], "image": ["ubuntu-2404-kube-v1.35.2", "ubuntu-2404-kube-v1.34.1"]}
    return {"entities": [
        {"status": {"name": name, "resources": {"config": {"service_list": services.get(name), "build": {"version": versions.get(name)}}}}}
        for name in names[kind]]}


class Server(BaseHTTPRequestHandler):
    def answer(self, value, status=200):
        body = json.dumps(value).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def refuse(self, reason):
        self.answer({"error": {"message": reason}}, 401)

    def sent(self):
        return self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()


class OpenStack(Server):
    def do_GET(self):
        token = self.headers.get("X-Auth-Token", "")
        check = urllib.request.Request("http://127.0.0.1:5000/v3/auth/tokens", headers={"X-Auth-Token": token, "X-Subject-Token": token})
        try:
            urllib.request.urlopen(check).close()
        except OSError:
            return self.refuse("Keystone does not know the token")
        self.answer({
            "/compute/v2.1/flavors/detail": {"flavors": [{"name": "m1.medium", "vcpus": 2, "ram": 4096}]},
            "/image/v2/images?limit=1000": {"images": [{"id": "1", "name": "cirros"}], "next": "/v2/images?limit=1000&marker=1"},
            "/image/v2/images?limit=1000&marker=1": {"images": named("ubuntu-2404-kube-v1.35.2")},
            "/network/v2.0/networks?router:external=true": {"networks": named("public")},
            "/network/v2.0/networks": {"networks": named("public", "inner")},
        }[self.path])


class Azure(Server):
    def do_POST(self):
        form = dict(urllib.parse.parse_qsl(self.sent()))
        if (self.path, form["client_secret"]) != ("/tenant/oauth2/v2.0/token", "right&="):
            return self.answer({"error": "invalid_client", "error_description": "Invalid client secret provided.\r\nTrace ID: 0"}, 401)
        self.answer({"access_token": "token"})

    def do_GET(self):
        if self.headers.get("Authorization") != "Bearer token":
            return self.refuse("the token is missing")
        if not self.path.startswith("/subscriptions/subscription"):
            return self.answer({"error": {"code": "SubscriptionNotFound"}}, 404)
        if "/communityGalleries/" in self.path:
            return self.answer({"value": named("1.35.1")})
        self.answer({"value": {
            "/subscriptions/subscription?api-version=2022-12-01": [],
            "/subscriptions/subscription/providers/Microsoft.Authorization/permissions?api-version=2022-04-01": [
                {"actions": ["*"], "notActions": ["Microsoft.Authorization/*/Write"]}],
            "/subscriptions/subscription/locations?api-version=2022-12-01": [
                {"name": "westeurope", "displayName": "West Europe", "metadata": {"regionType": "Physical"}},
                {"name": "europe", "displayName": "Europe", "metadata": {"regionType": "Logical"}}],
            "/subscriptions/subscription/providers/Microsoft.Compute/locations/westeurope/vmSizes?api-version=2024-07-01": [
                {"name": "Standard_D2s_v5", "numberOfCores": 2, "memoryInMB": 8192}],
        }[self.path]})


class Google(Server):
    def do_POST(self):
        if self.path == "/token":
            assertion = dict(urllib.parse.parse_qsl(self.sent()))["assertion"]
            head, claims, signature = [base64.urlsafe_b64decode(part + "==") for part in assertion.split(".")]
            with tempfile.NamedTemporaryFile() as file:
                file.write(signature)
                file.flush()
                verified = subprocess.run(["openssl", "dgst", "-sha256", "-verify", "public.pem", "-signature", file.name],
                                          input=assertion.rpartition(".")[0].encode(), stdout=subprocess.DEVNULL)
            if verified.returncode or json.loads(claims)["iss"] != "easel" or json.loads(head)["alg"] != "RS256":
                return self.answer({"error": "invalid_grant", "error_description": "Invalid JWT Signature."}, 400)
            return self.answer({"access_token": "token"})
        wanted = json.loads(self.sent())["permissions"]
        self.answer({"permissions": [name for name in wanted if name != "compute.networks.create"]})

    def do_GET(self):
        if self.headers.get("Authorization") != "Bearer token":
            return self.refuse("the token is missing")
        zone = "https://www.googleapis.com/compute/v1/projects/project/zones/europe-west3-a"
        self.answer({
            "regions": {"items": named("europe-west3"), "nextPageToken": "2"},
            "regions?pageToken=2": {"items": named("us-central1")},
            "regions/europe-west3": {"zones": [zone]},
            "zones/europe-west3-a/machineTypes": {"items": [{"name": "n2-standard-2", "guestCpus": 2, "memoryMb": 8192}]},
            "global/networks": {"items": named("default")}, "regions/europe-west3/routers": {}, "global/images/kube-v1-35-2": {},
            "global/images": {"items": named("kube-v1-35-2", "kube-v1-34-1")},
        }[self.path.removeprefix("/compute/v1/projects/project/")])


class MAAS(Server):
    def do_GET(self):
        scheme, _, fields = self.headers.get("Authorization", "").partition(" ")
        fields = dict(field.strip().split("=", 1) for field in fields.split(","))
        signature = urllib.parse.unquote(fields["oauth_signature"].strip('"'))
        if (scheme, fields["oauth_consumer_key"], signature) != ("OAuth", '"consumer"', "&right"):
            return self.refuse("Authorization Error: Invalid signature.")
        self.answer({
            "users/?op=whoami": {"username": "easel", "is_superuser": True}, "domains/": named("maas"),
            "boot-resources/": named("kube-v1.35.2"), "resourcepools/": named("default", "edge"),
            "boot-resources/?type=uploaded": named("custom/kube-v1.35.2"),
        }[self.path.removeprefix("/MAAS/api/2.0/")])


class Nutanix(Server):
    def do_GET(self):
        login = base64.b64encode(b"admin:right").decode()
        if self.headers.get("Authorization") != "Basic " + login:
            return self.answer({"message_list": [{"message": "Authentication required."}]}, 401)
        self.answer({} if self.command == "GET" else nutanix(json.loads(self.sent())["kind"]))

    do_POST = do_GET


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(*sys.argv[1:3])
for address, port, handler in [
        ("127.0.0.1", 5002, OpenStack), ("127.0.0.1", 5240, MAAS), ("127.0.0.1", 443, Azure), ("127.0.0.2", 443, Google),
        ("127.0.0.1", 9440, Nutanix)]:
    server = ThreadingHTTPServer((address, port), handler)
    if port in (443, 9440):
        server.socket = context.wrap_socket(server.socket, server_side=True)
    Thread(target=server.serve_forever).start()
