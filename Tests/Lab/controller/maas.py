"""maas.py HOSTS-FILE: a stand-in for MAAS's API on port 5240. It boots lab hosts, and writes DNS records there.

Beside that file, `fail-deployment` fails a deployment and stalls its repetitions, and `refuse-key` refuses all.
"""
import base64
import json
import sys
import time
import urllib.parse
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Lock
from typing import Any

import machines

hosts_file = Path(sys.argv[1])
states = dict.fromkeys(machines.HOSTS, "Ready")
records: list[dict[str, Any]] = []
events: dict[str, list[dict[str, object]]] = {host: [] for host in machines.HOSTS}
lock = Lock()


def machine(host: str) -> dict[str, Any]:
    return {
        "system_id": host, "hostname": host, "fqdn": f"{host}.maas", "status_name": states[host],
        "power_state": "on" if states[host] == "Deployed" else "off", "ip_addresses": [machines.address(host)],
        "cpu_count": 4, "memory": 8192, "zone": {"name": "default"}, "pool": {"name": "default"}}


def record_event(host: str, kind: str, description: str = "") -> None:
    created = time.strftime("%a, %d %b. %Y %H:%M:%S", time.gmtime())
    events[host].insert(0, {"id": len(events[host]), "created": created, "type": kind, "description": description})


def answer(method: str, path: list[str], form: dict[str, str]) -> tuple[int, object]:
    if hosts_file.with_name("refuse-key").exists():
        return 401, "Authorization Error: 'Invalid API key.'"
    match method, path, form.get("op"):
        case "GET", ["users"], "whoami":
            return 200, {"username": "easel", "is_superuser": True}
        case "GET", ["domains"], _:
            return 200, [{"name": "maas"}]
        case "GET", ["boot-resources"], _:
            return 200, [{"name": name} for name in machines.IMAGES]
        case "GET", ["machines"], _:
            return 200, [machine(host) for host in states]
        case "POST", ["machines"], "allocate":
            free = next((host for host, state in states.items() if state == "Ready"), None)
            if free is None:
                return 409, "No machine available."
            states[free] = "Allocated"
            return 200, machine(free)
        case "POST", ["machines", host], "deploy" if states[host] == "Failed deployment":
            return 409, "Can't deploy a machine that is in the 'Failed deployment' state"
        case "POST", ["machines", host], "deploy":
            record_event(host, "Deploying")
            if not hosts_file.with_name("fail-deployment").exists():
                machines.deploy(host, form["distro_series"], host, base64.b64decode(form["user_data"]))
                states[host] = "Deployed"
            elif any(event["type"] == "Marking node failed" for event in events[host]):
                states[host] = "Deploying"
            else:
                record_event(host, "Marking node failed", "Installation failed.")
                states[host] = "Failed deployment"
            return 200, machine(host) | {"status_name": "Deploying"}
        case "POST", ["machines", host], "release":
            if states[host] == "Deployed":
                machines.release(host)
            states[host] = "Ready"
            return 200, machine(host)
        case "GET" | "PUT", ["machines", host], None:
            return 200, machine(host)
        case "GET", ["events"], "query":
            return 200, {"events": events[form["id"]]}
        case "GET", ["dnsresources"], _:
            return 200, [record for record in records if record["fqdn"] == form.get("fqdn")]
        case "POST", ["dnsresources"], _:
            records.append({"id": len(records), "fqdn": form["fqdn"], "address_ttl": 10, "ip_addresses": []})
            return 200, records[-1]
        case "PUT", ["dnsresources", number], _:
            records[int(number)]["ip_addresses"] = [{"ip": ip} for ip in form.get("ip_addresses", "").split()]
            written = hosts_file.with_suffix(".new")
            written.write_text("".join(f"{ip['ip']} {one['fqdn']}\n" for one in records for ip in one["ip_addresses"]))
            written.replace(hosts_file)
            return 200, records[int(number)]
    return 404, "Not Found"


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        url = urllib.parse.urlsplit(self.path)
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        path = [part for part in url.path.split("/") if part][3:]
        with lock:
            status, value = answer(self.command, path, dict(urllib.parse.parse_qsl(f"{url.query}&{sent}")))
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(value).encode())

    do_POST = do_PUT = do_GET


ThreadingHTTPServer(("", 5240), Handler).serve_forever()
