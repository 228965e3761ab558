"""A fleet in a temporary folder: the built program, real git and real signatures. Its sites have simulated hosts."""

from __future__ import annotations

import contextlib
import http.server
import json
import os
import subprocess
import tempfile
import threading
import time
import unittest
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
EASEL = os.environ.get("EASEL", str(ROOT / ".build/debug/easel"))


def eventually(condition: Callable[[], Any], timeout: float = 120) -> None:
    deadline = time.monotonic() + timeout
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.1)


def cluster(spec: str, name: str = "edge") -> str:
    return f"{{apiVersion: easel.internal/v1, kind: Cluster, metadata: {{name: {name}}}, spec: {{{spec}}}}}\n"


def settings(spec: str) -> str:
    return f"{{apiVersion: easel.internal/v1, kind: Site, metadata: {{name: any}}, spec: {{{spec}}}}}\n"


class Fleet:
    def __init__(self) -> None:
        self.temporary = tempfile.TemporaryDirectory(prefix="easel-fleet-", ignore_cleanup_errors=True)
        self.root = Path(self.temporary.name)
        self.clone, self.host, self.stick = (self.root / "shops", self.root / "host.git", self.root / "my stick")
        self.environment = {"HOME": str(self.root), "PATH": os.environ["PATH"], "SWIFT_BACKTRACE": "enable=no"}
        # A download by mistake must not leave this machine.
        self.environment["https_proxy"] = "http://127.0.0.1:1"
        self.stick.mkdir()

    def create(self) -> None:
        self.run("git init -q --bare -b main", self.host)
        self.run(f"{EASEL} fleet init shops --signer alice --key {self.key('alice')} --remote", self.host)

    def run(self, line: str, *more: object, status: int | None = 0, stdin: str = "") -> str:
        """Returns output and errors. The line is split at blanks."""
        arguments = line.split() + [str(word) for word in more]
        result = subprocess.run(
            arguments,
            cwd=self.root,
            env=self.environment,
            input=stdin,
            capture_output=True,
            text=True,
            timeout=600,
            check=False,
        )
        assert result.returncode == status or (status is None and result.returncode >= 0), result
        return result.stdout + result.stderr

    def serve(self, test: unittest.TestCase, handler: Callable[..., http.server.BaseHTTPRequestHandler]) -> int:
        """On loopback, until the test ends. Returns the port."""
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        test.addCleanup(server.server_close)
        test.addCleanup(server.shutdown)
        return server.server_port

    def key(self, name: str, kind: str = "ed25519") -> Path:
        self.run(f"ssh-keygen -q -t {kind} -f {name} -N", "")
        return self.root / name

    def hq(self, line: str, *more: object, status: int | None = 0, stdin: str = "") -> str:
        return self.run(f"{EASEL} --fleet shops fleet {line}", *more, status=status, stdin=stdin)

    def git(self, line: str, *more: object) -> str:
        return self.run(f"git -C shops {line}", *more).strip()

    def commit(self, files: dict[str, str]) -> None:
        """With git itself, as a person would."""
        for name, text in files.items():
            (self.clone / name).parent.mkdir(parents=True, exist_ok=True)
            (self.clone / name).write_bytes(text.encode())
        self.git("add --all")
        self.git("commit -q -m change")

    def order(self, files: dict[str, str]) -> str:
        self.commit(files)
        return self.hq("sync")

    def revert(self) -> str:
        self.git("revert --no-edit HEAD")
        return self.hq("sync")

    def edit(self, name: str, old: str, new: str) -> None:
        text = (self.clone / name).read_text()
        assert old in text, text
        self.commit({name: text.replace(old, new)})

    def status(self, name: str = "") -> Any:
        status = json.loads(self.hq("status -o json"))
        return next(site for site in status["sites"] if site["name"] == name) if name else status

    def wait_for(self, name: str, condition: Callable[[Any], Any]) -> None:
        eventually(lambda: self.hq("sync", status=None) and condition(self.status(name)))

    def add_site(self, name: str, by_stick: bool = False, hosts: int = 3, boxes: bool = False) -> Site:
        """An accepted site with the cluster `edge`. Without hosts it is a real site, and has no cluster."""
        site = Site(self, name, ["--stick", self.stick] if by_stick else [])
        if hosts:
            site.easel(f"site init --simulated {hosts} {'--appliance' if boxes else ''}")
            site.easel(f"create cluster edge --workers 1 {'' if boxes else '--version v1.32.2'} --yes --wait")
        if by_stick:
            self.hq("sync", *site.route)
        joined = site.easel(f"fleet join --name {name}", *(site.route or [self.host]))
        if by_stick:
            self.hq("sync", *site.route)
        self.hq(f"accept {name} --label region=south --fingerprint", joined.split("--fingerprint ")[1].split()[0])
        return site


class Site:
    def __init__(self, fleet: Fleet, name: str, route: list[object]) -> None:
        self.fleet, self.name, self.route = fleet, name, route

    def easel(self, line: str, *more: object, status: int | None = 0) -> str:
        return self.fleet.run(f"{EASEL} --state {self.name} {line}", *more, status=status)

    @contextlib.contextmanager
    def engine(self, *options: str) -> Iterator[None]:
        arguments, fleet = [EASEL, "--state", self.name, "engine", *options], self.fleet
        with subprocess.Popen(arguments, cwd=fleet.root, env=fleet.environment, stderr=subprocess.DEVNULL) as process:
            try:
                yield
            finally:
                process.terminate()

    def get(self, what: str) -> Any:
        return json.JSONDecoder().raw_decode(self.easel(f"get {what} -o json"))[0]

    def spec(self) -> Any:
        return self.get("cluster edge")["spec"]

    def wait_for_idle(self) -> None:
        eventually(lambda: "no engine" in self.easel("engine status"))

    def settle(self) -> None:
        eventually(
            lambda: all(
                item["status"]["phase"] not in ("Pending", "Running") for item in self.get("operations")["items"]
            )
        )

    def sync(self, status: int | None = 0) -> str:
        """Until its operations have ended and are reported."""
        deadline = time.monotonic() + 120
        journal = self.fleet.root / self.name / "releases/journal.json"
        while "Applying" in (text := self.easel("fleet sync", *self.route, status=status)):
            assert time.monotonic() < deadline, text
            eventually(lambda: not journal.exists() or '"next"' not in journal.read_text())
            self.settle()
        return text


class FleetTest(unittest.TestCase):
    """Starts with a new fleet without sites."""

    def setUp(self) -> None:
        self.fleet = Fleet()
        self.addCleanup(self.fleet.temporary.cleanup)
        self.fleet.create()
