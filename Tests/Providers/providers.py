"""providers.py DIR ENVIRONMENT: gives Easel's objects to the real controllers in DIR. Runs under kube-test.sh."""

import sys
from pathlib import Path

from azure import Azure
from cloud import Cloud
from management import WORK, apply, create_certificate, expect_denial, start, wait_for
from nutanix import Nutanix
from objects import Object, Site
from openstack import OpenStack

CLOUDS: dict[str, type[Cloud]] = {"azure": Azure, "nutanix": Nutanix, "openstack": OpenStack}
CORE = ["cluster-api", "bootstrap-kubeadm", "control-plane-kubeadm"]
NEXT_VERSION = "v1.35.2"
COMMON_CHANGES = "sshPublicKey='ssh-ed25519 AAAA' imageRegistry=registry.example/k8s proxy=http://proxy.example:3128"


def of_kind(suffix: str, objects: list[Object]) -> list[Object]:
    return [each for each in objects if each["kind"].endswith(suffix)]


def admit(objects: list[Object]) -> None:
    """Applies the objects, and tries a machine of each template: no control plane boots, so most are never cloned."""
    apply(objects)
    machines = [
        each | {"kind": each["kind"].removesuffix("Template"), "spec": each["spec"]["template"]["spec"]}
        for each in of_kind("MachineTemplate", objects)
    ]
    apply(machines, "--dry-run=server")


def check_first_machine(cloud: Cloud, name: str, expected: list[str]) -> None:
    def poll() -> list[str]:
        return [body for key, body in list(cloud.machine_requests.items()) if key.startswith(f"{name}-control-plane-")]

    request = wait_for(f"the first machine of {name}", poll)[0]
    for text in expected:
        assert text in request, f"{text} is not in {request}"


def main(programs: Path, environment: str) -> None:
    create_certificate(CLOUDS[environment].hosts)
    cloud = CLOUDS[environment]()
    cloud.serve()
    for port, name in enumerate([*CORE, f"infrastructure-{environment}"], 9500):
        start(programs / name, port, {} if name in CORE else cloud.variables)
    site = Site(WORK / "site")

    for name, (fields, _) in cloud.cases.items():
        metadata = {"name": f"{name}-credentials", "labels": {"cluster.x-k8s.io/cluster-name": name}}
        apply([{"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": cloud.credentials()}])
        admit(site.generate(name, environment, fields))
    for name, (fields, expected) in cloud.cases.items():
        check_first_machine(cloud, name, expected)
        print(f"passed: {environment}, {name}: the provider logs in and requests the first machine", flush=True)
        admit(site.generate(name, environment, fields, size=3))
        admit(site.generate(name, environment, fields, NEXT_VERSION, size=3))
        objects = site.generate(name, environment, f"{fields} {cloud.changes} {COMMON_CHANGES}", NEXT_VERSION, size=3)
        admit(objects)
        print(f"passed: {environment}, {name}: a scale, an upgrade and changed fields are accepted", flush=True)

    (control_plane,) = of_kind("KubeadmControlPlane", objects)
    control_plane["spec"]["replicas"] = 2
    expect_denial(control_plane)
    cloud.check_webhook(of_kind("MachineTemplate", objects)[0])
    print(f"passed: {environment}: the webhooks catch bad objects")


if __name__ == "__main__":
    try:
        main(Path(sys.argv[1]), sys.argv[2])
    except Exception:
        for log in sorted(WORK.glob("*.controller.log")):
            print(f"--- {log.name}", *log.read_text().splitlines()[-30:], sep="\n", file=sys.stderr)
        raise
