"""Measures a fleet of simulated sites and one site's engine, with a real sshd on loopback."""

import contextlib
import getpass
import os
import pty
import re
import select
import socket
import statistics
import subprocess
import sys
import termios
import threading
import time
from collections.abc import Callable
from pathlib import Path

from harness import EASEL, Fleet, Site, eventually

RUNS = 5


class GitHost:
    """Starts an sshd for each connection, and records its bytes and its CPU time with that of git."""

    def __init__(self, fleet: Fleet) -> None:
        self.connections: list[tuple[int, float]] = []
        self.listener = socket.create_server(("127.0.0.1", 0))
        key = fleet.key("login")
        options = [
            f"HostKey={fleet.key('host')}",
            f"AuthorizedKeysFile={key}.pub",
            "StrictModes=no",
            "AcceptEnv=GIT_PROTOCOL",
            f"SetEnv=HOME={fleet.root}",
        ]
        self.command = ["/usr/sbin/sshd", "-i", "-f", "/dev/null"] + [f"-o{option}" for option in options]
        self.url = f"ssh://{getpass.getuser()}@127.0.0.1:{self.listener.getsockname()[1]}"
        known = f"-o UserKnownHostsFile={fleet.root}/known -o StrictHostKeyChecking=accept-new"
        fleet.environment["GIT_SSH_COMMAND"] = f"ssh -F /dev/null -i {key} {known}"
        if os.geteuid() == 0:
            Path("/run/sshd").mkdir(exist_ok=True)
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self) -> None:
        while True:
            threading.Thread(target=self.serve, args=[self.listener.accept()[0]], daemon=True).start()

    def serve(self, client: socket.socket) -> None:
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        near, far = socket.socketpair()
        with far:
            server, count = subprocess.Popen(self.command, stdin=far.fileno(), stdout=far.fileno()), 0
        with client, near, contextlib.suppress(ConnectionError):
            while data := (source := select.select([client, near], [], [])[0][0]).recv(65536):
                count += len(data)
                (near if source is client else client).sendall(data)
        usage = os.wait4(server.pid, 0)[2]
        self.connections.append((count, usage.ru_utime + usage.ru_stime))

    def last_connection(self, work: Callable[[], object]) -> tuple[float, float]:
        """The medians of the bytes and the CPU time of the connection with which the work ends."""
        results = []
        for _ in range(RUNS):
            work()
            time.sleep(0.5)
            results.append(self.connections[-1])
        return statistics.median(size for size, _ in results), statistics.median(cpu for _, cpu in results)


def timed(work: Callable[[], object]) -> float:
    start = time.monotonic()
    work()
    return time.monotonic() - start


def console(fleet: Fleet, meanwhile: Callable[[Callable[[bytes, bytes], None]], object]) -> tuple[float, float]:
    """Seconds until a row of a site is painted, and the peak of its memory in MiB."""
    near, far = pty.openpty()
    termios.tcsetwinsize(far, (24, 80))
    environment, start = fleet.environment | {"TERM": "xterm-256color"}, time.monotonic()

    def press(keys: bytes, expected: bytes) -> None:
        os.write(near, keys)
        painted = b""
        while expected not in painted:
            assert select.select([near], [], [], 60)[0], painted
            painted += os.read(near, 65536)

    with subprocess.Popen(
        [EASEL, "--fleet", "office"], cwd=fleet.root, env=environment, stdin=far, stdout=far
    ) as process:
        try:
            press(b"", b"shop-")
            seconds = time.monotonic() - start
            meanwhile(press)
            return seconds, int(
                re.findall(r"VmHWM:\s+(\d+)", Path(f"/proc/{process.pid}/status").read_text())[0]
            ) / 1024
        finally:
            process.kill()


def row(what: str, value: float, unit: str, goal: float | None = None, peer: tuple[str, float] | None = None) -> None:
    beside = f"  {value / peer[1]:.2f} of {peer[0]} ({peer[1]:.3g})" if peer else ""
    print(f"{what:42} {value:8.3g} {unit:4} goal {goal or '-':<4}{beside}", flush=True)


def measure(fleet: Fleet, count: int) -> None:
    host, repositories = GitHost(fleet), fleet.clone / ".git/host"
    url = f"{host.url}{repositories}/fleet.git"
    fleet.run(f"{EASEL} fleet init shops --simulated {count}")
    fleet.edit("fleet.yaml", "syncSeconds: 300", "syncSeconds: 5")
    lyon = Site(fleet, "lyon", [])
    lyon.easel("site init --simulated 1")
    fleet.hq(
        "accept lyon --fingerprint", lyon.easel(f"fleet join {url} --name lyon").split("--fingerprint ")[1].split()[0]
    )
    fleet.run(f"git clone -q {url} office")
    fleet.run("git init -q --bare single.git")

    def change_reports(patch: int) -> None:
        """The simulated sites respond in the first clone. The peer is one repository with the same reports."""
        text = f"{{kind: Cluster, metadata: {{name: shop}}, spec: {{kubernetesVersion: v1.35.{patch}}}}}"
        fleet.commit({f"sites/shop-{number}/versions.yaml": text for number in range(1, 103)})
        fleet.hq("sync")
        for shard in repositories.iterdir():
            fleet.run(f"git -C single.git fetch -q {shard} +refs/easel/*:refs/easel/*")

    def refresh() -> None:
        assert "new reports: 100\n" in fleet.run(f"{EASEL} --fleet office fleet sync")

    change_reports(7)
    fleet.run("git -C single.git gc -q")
    single = f"{host.url}{fleet.root}/single.git"
    first = timed(lambda: fleet.run(f"{EASEL} --fleet office fleet sync"))
    row(
        "first sync of a new clone",
        first,
        "s",
        None,
        ("git clone", timed(lambda: fleet.run(f"git clone -q --mirror {single} peer.git"))),
    )
    own, peer = [], []
    for run in range(RUNS):
        change_reports(8 + run)
        # The orders, and the end of the shared connection.
        fleet.run("git -C office pull -q")
        fleet.run("git -C office update-ref refs/easel/published main")
        fleet.run(f"{EASEL} --fleet office fleet status")
        time.sleep(4)
        own.append(timed(refresh))
        peer.append(timed(lambda: fleet.run("git -C peer.git fetch -q")))
    row("refresh of 100 changed reports", statistics.median(own), "s", 2, ("git fetch", statistics.median(peer)))
    paint = statistics.median(console(fleet, lambda _: None)[0] for _ in range(RUNS))
    listing = statistics.median(
        timed(lambda: fleet.run("git -C peer.git for-each-ref --format=%(contents)")) for _ in range(RUNS)
    )
    row("first paint", paint, "s", 0.3, ("git reading all reports", listing))

    def sync_in_console(press: Callable[[bytes, bytes], None]) -> None:
        change_reports(20)
        for _ in range(RUNS):
            press(b"r", b"Synced")
            time.sleep(1)

    row("peak memory of the console, five syncs", console(fleet, sync_in_console)[1], "MiB", 150)

    def plain_push() -> None:
        ref = "refs/easel/reports/lyon"
        lyon.sync()
        fleet.run(f"git -C lyon/fleet-cache/repository push -q {single} +{ref}:{ref}")

    time.sleep(4)
    (size, cpu), (plain_size, plain_cpu) = host.last_connection(lyon.sync), host.last_connection(plain_push)
    row("git host's CPU for a report, with sshd", cpu, "s", 0.1, ("a push without shards", plain_cpu))
    row("bytes of a report, with ssh", size / 1000, "KB", None, ("a push without shards", plain_size / 1000))
    bare_size, bare_cpu = host.last_connection(lambda: fleet.run(f"git ls-remote --heads {url}"))
    host.connections.clear()
    with lyon.engine():
        eventually(lambda: len(host.connections) >= RUNS + 2)
    idle = host.connections[2:]
    row(
        "idle sync of a site, with ssh, largest",
        max(size for size, _ in idle) / 1000,
        "KB",
        20,
        ("git ls-remote", bare_size / 1000),
    )
    row(
        "git host's CPU for an idle sync",
        statistics.median(cpu for _, cpu in idle),
        "s",
        None,
        ("git ls-remote", bare_cpu),
    )


if __name__ == "__main__":
    folder = Fleet()
    with folder.temporary:
        measure(folder, int(sys.argv[1]) if sys.argv[1:] else 10_000)
